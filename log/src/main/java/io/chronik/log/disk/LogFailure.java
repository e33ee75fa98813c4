package io.chronik.log.disk;

/// The disk refused, or holds other bytes than were written. Nothing that was not durable before may be
/// acknowledged; after a failed sync the process stops.
public class LogFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// True when the medium or a quota is full: appends fail, reads go on, and space may come back.
    private final boolean diskFull;

    public LogFailure(String message, Throwable cause, boolean diskFull) {
        super(message, cause);
        this.diskFull = diskFull;
    }

    public static LogFailure of(String what, Exception cause) {
        return new LogFailure(what + ": " + cause.getMessage(), cause, isDiskFull(cause));
    }

    private static boolean isDiskFull(Exception cause) {
        return cause instanceof DiskSpace.DiskFull || SystemError.isDiskFull(cause);
    }

    public boolean diskFull() {
        return diskFull;
    }
}
