package io.chronik.queues.partition.ranges;

/// Consecutive offsets. Both bounds are inclusive.
public record OffsetRange(long firstOffset, long lastOffset) {
    public OffsetRange {
        if (firstOffset < 0 || lastOffset < firstOffset) {
            throw new IllegalArgumentException("not a range of offsets: " + firstOffset + "-" + lastOffset);
        }
    }
}
