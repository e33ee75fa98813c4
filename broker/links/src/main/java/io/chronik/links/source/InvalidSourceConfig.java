package io.chronik.links.source;

/// A link's address or client properties cannot be used. The message says what to change, and contains no secret.
public final class InvalidSourceConfig extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidSourceConfig(String message) {
        super(message);
    }
}
