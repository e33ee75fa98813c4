package io.chronik.server.disk;

import java.util.HashMap;
import java.util.Map;

/// The rhythm in which a disk gets space back, as from retention or compaction. It remembers the last recovery of at
/// least each power of two, so that small and frequent ones do not hide a large and rare one. Pure; not thread-safe.
final class Recoveries {
    /// One pass of retention may delete its files over several samples.
    private static final long SAME_PASS_MS = 20_000;

    /// @param periodMs the time since the one before, or 0 for the first
    private record Recovery(long atMs, long sizeBytes, long periodMs) {
        /// When the next one is overdue.
        long deadlineMs() {
            return atMs + periodMs + periodMs / 4;
        }
    }

    private final Map<Long, Recovery> byMinBytes = new HashMap<>();
    private long risenBytes;

    /// `bytes` is the change of the headroom since the last sample.
    void onChange(long nowMs, long bytes) {
        risenBytes = bytes > 0 ? risenBytes + bytes : 0;
        for (long minBytes = Long.highestOneBit(risenBytes); minBytes > 0; minBytes /= 2) {
            byMinBytes.merge(
                    minBytes,
                    new Recovery(nowMs, risenBytes, 0),
                    (last, _) -> nowMs - last.atMs <= SAME_PASS_MS
                            ? new Recovery(last.atMs, Math.max(last.sizeBytes, risenBytes), last.periodMs)
                            : new Recovery(nowMs, risenBytes, nowMs - last.atMs));
        }
    }

    /// Whether a recovery is due before the disk is full, and gives back at least half of what `bytesPerMs` takes.
    /// Those with a period up to `sliceMs` are part of that rate already.
    boolean avert(long nowMs, long fullInMs, double bytesPerMs, long sliceMs) {
        return byMinBytes.values().stream()
                .anyMatch(last -> last.periodMs > sliceMs
                        && nowMs <= last.deadlineMs()
                        && fullInMs > last.deadlineMs() - nowMs
                        && last.sizeBytes >= bytesPerMs * last.periodMs / 2);
    }
}
