package io.chronik.tiers.read;

import io.chronik.tiers.format.RemoteSegment;
import java.util.LinkedHashMap;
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

    private final LinkedHashMap<Range, Known> known = new LinkedHashMap<>(16, 0.75f, true);

    synchronized @Nullable Known of(Range range) {
        return known.get(range);
    }

    synchronized void add(Range range, Known learned) {
        known.merge(range, learned, (one, other) -> one.noneFromMs < other.noneFromMs ? one : other);
        if (known.size() > MAX_COUNT) known.pollFirstEntry();
    }
}
