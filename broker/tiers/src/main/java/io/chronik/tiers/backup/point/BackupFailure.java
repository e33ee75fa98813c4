package io.chronik.tiers.backup.point;

/// A backup cannot be read or written, for a reason other than a failure of the store. The message is for the operator.
public class BackupFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public BackupFailure(String message) {
        super(message);
    }

    public BackupFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
