package io.chronik.log.space;

/// Slows the producers of compacted topics while they outrun the compaction that frees a disk. They get the rate that
/// would use up the remaining room in a few seconds, so it falls with that room, and is rarely 0. Thread-safe.
public final class ProducerBrake {
    private static final long HORIZON_MS = 4_000;
    private static final int MAX_PAUSE_MS = 5_000;

    /// It outlasts the gap between two compactions.
    private static final long LINGER_MS = 5_000;

    private volatile boolean isOn;
    private long pressedMs;
    private long roomBytes;
    private double busyUntilMs;

    ProducerBrake() {}

    synchronized void onCheck(long room, long nowMs) {
        roomBytes = room;
        if (nowMs - pressedMs > LINGER_MS) isOn = false;
    }

    /// The disk is waiting for a compaction.
    synchronized void onPressed(long nowMs) {
        pressedMs = nowMs;
        isOn = true;
    }

    public boolean isOn() {
        return isOn;
    }

    /// How long the response to an append of `bytes` should wait.
    public synchronized long pauseMs(int bytes, long nowMs) {
        if (!isOn) return 0;
        double costMs = (double) bytes * HORIZON_MS / Math.max(1, roomBytes);
        roomBytes -= bytes;
        double pauseMs = Math.min(Math.max(0, busyUntilMs - nowMs) + costMs, MAX_PAUSE_MS);
        busyUntilMs = nowMs + pauseMs;
        return (long) pauseMs;
    }
}
