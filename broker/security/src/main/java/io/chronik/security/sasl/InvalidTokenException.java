package io.chronik.security.sasl;

/// An OAuth token was rejected. The message is written to the log, so it never contains any part of the token.
public final class InvalidTokenException extends Exception {
    private static final long serialVersionUID = 1L;

    public InvalidTokenException(String reason) {
        super(reason, null, false, false);
    }
}
