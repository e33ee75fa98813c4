package io.chronik.admin;

import org.jspecify.annotations.Nullable;

/// What was asked cannot be done. The message is the one line that the person reads: what is wrong and, where
/// it is not obvious, what to do.
public final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Failure(String message) {
        super(message);
    }

    public Failure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
