package io.chronik.replication;

/// The wall clock as retention and compaction see it. A clock that is a year ahead for one minute would expire all
/// records at once, so a forward jump is accepted only after it has lasted for an hour. Until then, time continues
/// from before the jump. A backward jump is accepted immediately, since it cannot delete anything early. Not
/// thread-safe.
public final class RetentionClock {
    static final long TOLERATED_MS = 60_000;
    static final long DOUBT_MS = 3_600_000;
    private static final long NEVER = Long.MIN_VALUE;

    /// The accepted difference between wall-clock time and monotonic time.
    private long acceptedOffsetMs;

    private long jumpedAtMs = NEVER;

    /// `steadyMs` is monotonic time with any origin.
    public RetentionClock(long wallMs, long steadyMs) {
        acceptedOffsetMs = wallMs - steadyMs;
    }

    public long at(long wallMs, long steadyMs) {
        long offsetMs = wallMs - steadyMs;
        if (offsetMs - acceptedOffsetMs <= TOLERATED_MS) {
            jumpedAtMs = NEVER;
            acceptedOffsetMs = offsetMs;
        } else if (jumpedAtMs == NEVER) {
            jumpedAtMs = steadyMs;
        } else if (steadyMs - jumpedAtMs >= DOUBT_MS) {
            jumpedAtMs = NEVER;
            acceptedOffsetMs = offsetMs;
        }
        return steadyMs + acceptedOffsetMs;
    }
}
