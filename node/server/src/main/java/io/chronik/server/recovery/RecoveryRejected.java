package io.chronik.server.recovery;

/// A recovery cannot or need not take place, and has changed nothing. The message is one line that tells the operator
/// what to do.
public final class RecoveryRejected extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RecoveryRejected(String message) {
        super(message);
    }

    public RecoveryRejected(String message, Throwable cause) {
        super(message, cause);
    }
}
