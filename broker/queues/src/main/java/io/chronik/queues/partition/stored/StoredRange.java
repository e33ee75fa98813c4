package io.chronik.queues.partition.stored;

/// One of Kafka's state batches. Both offsets are inclusive. Where ranges overlap, the share coordinator keeps the
/// higher delivery count, and then the higher state.
public record StoredRange(long firstOffset, long lastOffset, byte state, short deliveryCount) {
    public static final byte AVAILABLE = 0;
    public static final byte ACKNOWLEDGED = 2;
    public static final byte ARCHIVING = 3;
    public static final byte ARCHIVED = 4;

    /// All finished ranges have one state and the highest count, so they replace any other range and merge with each
    /// other.
    public static StoredRange finished(long firstOffset, long lastOffset) {
        return new StoredRange(firstOffset, lastOffset, ACKNOWLEDGED, Short.MAX_VALUE);
    }

    public boolean isFinished() {
        return state == ACKNOWLEDGED || state == ARCHIVED;
    }
}
