package io.chronik.tiers.read;

import io.chronik.tiers.format.BlockIndex;
import io.chronik.tiers.format.RemoteSegment;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/// What the cache has of one segment object. Guarded by the [BlockCache].
final class CachedSegment {
    private static final int BASE_HEAP_BYTES = 400;

    /// The decoded index is about this many times its stored size.
    private static final int INDEX_EXPANSION = 3;

    final TopicIdPartition partition;
    final RemoteSegment segment;

    /// Keyed by number. The index has a part only until it is loaded.
    final Map<Integer, Part> parts = new HashMap<>();

    @Nullable
    BlockIndex index;

    /// How much of the segment a sequential reader wants as soon as the index is there.
    long wantedBytes;

    long usedMs;

    CachedSegment(TopicIdPartition partition, RemoteSegment segment) {
        this.partition = partition;
        this.segment = segment;
    }

    long heapBytes() {
        return BASE_HEAP_BYTES + (long) INDEX_EXPANSION * segment.indexBytes();
    }

    Part add(int number) {
        Part part = new Part(this, number);
        parts.put(number, part);
        return part;
    }
}
