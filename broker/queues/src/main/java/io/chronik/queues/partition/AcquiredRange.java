package io.chronik.queues.partition;

/// Records that a member has acquired. Both offsets are inclusive.
public record AcquiredRange(long firstOffset, long lastOffset, int deliveryCount) {
    public long count() {
        return lastOffset - firstOffset + 1;
    }
}
