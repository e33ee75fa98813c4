package io.chronik.api.child;

/// A child process ended, or could not start, before it responded. The message says why, as a clause.
public final class ChildEnded extends RuntimeException {
    private static final long serialVersionUID = 1;

    ChildEnded(String reason) {
        super(reason, null, false, false);
    }
}
