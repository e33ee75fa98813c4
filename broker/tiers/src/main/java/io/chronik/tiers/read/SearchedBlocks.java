package io.chronik.tiers.read;

import io.chronik.base.BoundedCache;
import io.chronik.tiers.format.RemoteSegment;
import org.jspecify.annotations.Nullable;

/// What lookups by timestamp have learned from blocks that did not have their answer. A lookup starts anew after each
/// download, and with this it never needs two blocks in the cache at once. Thread-safe.
final class SearchedBlocks {
    private static final int MAX_COUNT = 4096;

    /// The offsets [fromOffset, endOffset) of one block.
    record Range(RemoteSegment segment, long fromOffset, long endOffset) {}

    /// @param maxTimestamp the largest in the headers of the range's batches
    /// @param noneFromMs no record of the range has this timestamp or a later one
    record Known(long maxTimestamp, long noneFromMs) {}

    private final BoundedCache<Range, Known> known = new BoundedCache<>(MAX_COUNT);

    @Nullable
    Known of(Range range) {
        return known.get(range);
    }

    synchronized void add(Range range, Known learned) {
        Known before = known.get(range);
        if (before == null || learned.noneFromMs <= before.noneFromMs) known.put(range, learned, 1);
    }
}
