package io.chronik.log.disk;

/// An I/O operation on a log failed. Data that was not already durable must not be acknowledged. After a failed
/// fsync, the process stops.
public class LogFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// Whether the disk or a quota is full. Appends then fail, but reads continue and space may become free again.
    private final boolean diskFull;

    public LogFailure(String message, Throwable cause, boolean diskFull) {
        super(message, cause);
        this.diskFull = diskFull;
    }

    public static LogFailure of(String what, Exception cause) {
        return new LogFailure(what + ": " + SystemError.describe(cause), cause, isDiskFull(cause));
    }

    private static boolean isDiskFull(Exception cause) {
        return cause instanceof DiskFull || SystemError.isDiskFull(cause);
    }

    public boolean diskFull() {
        return diskFull;
    }
}
