package io.chronik.log.segment;

/// A read found corrupt or missing bytes in data that was once durable.
public final class LogDamaged extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean repairable;

    public LogDamaged(String message) {
        this(message, false);
    }

    LogDamaged(String message, boolean repairable) {
        super(message);
        this.repairable = repairable;
    }

    /// Whether a repair is under way, so that the read is worth retrying.
    public boolean isRepairable() {
        return repairable;
    }
}
