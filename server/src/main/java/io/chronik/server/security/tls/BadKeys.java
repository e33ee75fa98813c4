package io.chronik.server.security.tls;

/// Keys or certificates that can not be used. The message is one line for the operator, and has no secret in it.
public final class BadKeys extends Exception {
    private static final long serialVersionUID = 1L;

    BadKeys(String message) {
        super(message);
    }

    public BadKeys(String message, Throwable cause) {
        super(message, cause);
    }
}
