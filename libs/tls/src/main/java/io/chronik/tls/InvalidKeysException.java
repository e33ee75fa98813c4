package io.chronik.tls;

/// Keys, certificates or TLS settings that cannot be used. The message is one line for the operator, and contains
/// no secret.
public final class InvalidKeysException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidKeysException(String message) {
        super(message);
    }

    public InvalidKeysException(String message, Throwable cause) {
        super(message, cause);
    }
}
