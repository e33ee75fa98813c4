package io.chronik.replication;

/// What the wall clock says, but for a jump ahead: that is believed when it has lasted for an hour. A clock that is a
/// year ahead for a minute would make all records old at once. Until then time goes on from before the jump. One that
/// goes back is believed at once, since nothing is deleted too early for it. One thread at a time.
public final class RetentionClock {
    static final long TOLERATED_MS = 60_000;
    static final long DOUBT_MS = 3_600_000;
    private static final long NEVER = Long.MIN_VALUE;

    /// Wall clock less steady time.
    private long believedOffsetMs;

    private long doubtedSinceMs = NEVER;

    /// `steadyMs` is a time that never jumps, whatever it began with.
    public RetentionClock(long wallMs, long steadyMs) {
        believedOffsetMs = wallMs - steadyMs;
    }

    public long at(long wallMs, long steadyMs) {
        long offsetMs = wallMs - steadyMs;
        if (offsetMs - believedOffsetMs <= TOLERATED_MS) {
            doubtedSinceMs = NEVER;
            believedOffsetMs = offsetMs;
        } else if (doubtedSinceMs == NEVER) {
            doubtedSinceMs = steadyMs;
        } else if (steadyMs - doubtedSinceMs >= DOUBT_MS) {
            doubtedSinceMs = NEVER;
            believedOffsetMs = offsetMs;
        }
        return steadyMs + believedOffsetMs;
    }
}
