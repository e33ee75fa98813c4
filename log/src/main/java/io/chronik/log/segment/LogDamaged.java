package io.chronik.log.segment;

/// A read found corrupt or missing bytes in data that was once durable.
public final class LogDamaged extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LogDamaged(String message) {
        super(message);
    }
}
