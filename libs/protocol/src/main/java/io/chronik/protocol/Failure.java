package io.chronik.protocol;

import org.jspecify.annotations.Nullable;

/// A failed operation. The message is the one line that the user sees: what failed and, unless it is obvious, what
/// to do next.
public final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Failure(String message) {
        super(message);
    }

    public Failure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
