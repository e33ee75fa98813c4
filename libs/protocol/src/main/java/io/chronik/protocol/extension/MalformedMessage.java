package io.chronik.protocol.extension;

/// The field of an [Extension] cannot be read. The message never quotes a value, which may be a secret.
public final class MalformedMessage extends RuntimeException {
    private static final long serialVersionUID = 1;

    MalformedMessage(String message) {
        super(message);
    }
}
