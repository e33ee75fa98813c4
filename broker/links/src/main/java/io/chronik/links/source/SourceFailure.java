package io.chronik.links.source;

/// A request to the source failed. The message has the cause and the fix, and contains no secret.
public final class SourceFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SourceFailure(String message) {
        super(message);
    }
}
