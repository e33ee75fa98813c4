package io.chronik.server.security.tls;

/// Keys, certificates or TLS settings that cannot be used. The message is one line for the operator, and contains
/// no secret.
public final class BadKeys extends Exception {
    private static final long serialVersionUID = 1L;

    BadKeys(String message) {
        super(message);
    }

    public BadKeys(String message, Throwable cause) {
        super(message, cause);
    }
}
