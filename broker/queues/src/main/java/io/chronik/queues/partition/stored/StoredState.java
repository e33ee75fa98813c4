package io.chronik.queues.partition.stored;

import java.util.List;

/// What the share coordinator holds for a share partition: all of its writes, merged.
///
/// @param startOffset [#NO_START_OFFSET] until the first write
/// @param ranges ascending and disjoint. An offset from the start offset on that no range covers is available.
/// @param extension [StateExtension#NONE] for a group that has used only Kafka's features
public record StoredState(long startOffset, List<StoredRange> ranges, StateExtension extension) {
    public static final long NO_START_OFFSET = -1;

    public StoredState {
        ranges = List.copyOf(ranges);
    }

    public static StoredState startingAt(long startOffset) {
        return new StoredState(startOffset, List.of(), StateExtension.NONE);
    }
}
