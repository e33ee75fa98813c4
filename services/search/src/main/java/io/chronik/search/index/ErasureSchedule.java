package io.chronik.search.index;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// Decides when the segments with deleted documents are rewritten. The delay grows with their size, so on average
/// erasing rewrites at most 1 GiB an hour, or the whole index once a day. Not thread-safe.
final class ErasureSchedule {
    private static final long MIN_DELAY_MS = 5_000;
    private static final long MAX_DELAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final double DELAY_MS_PER_BYTE = (double) TimeUnit.HOURS.toMillis(1) / (1 << 30);

    /// The deletions that an index has when it is opened may be of any age.
    private OptionalLong deletedSinceMs = OptionalLong.of(Long.MIN_VALUE / 2);

    /// @param bytes the size of the segments that have deleted documents
    boolean isDue(long bytes, long nowMs) {
        if (bytes == 0) {
            deletedSinceMs = OptionalLong.empty();
            return false;
        }
        long delayMs = Math.min(MAX_DELAY_MS, MIN_DELAY_MS + (long) (bytes * DELAY_MS_PER_BYTE));
        boolean isDue = nowMs - deletedSinceMs.orElse(nowMs) >= delayMs;
        if (isDue || deletedSinceMs.isEmpty()) deletedSinceMs = OptionalLong.of(nowMs);
        return isDue;
    }
}
