package io.chronik.queues.partition;

/// Records that must be copied to the dead-letter topic. Both offsets are inclusive. An offset may have no record any
/// more, because of compaction or retention.
public record DeadLetterRange(long firstOffset, long lastOffset, int deliveryCount, Cause cause) {
    /// The cause is not stored. A new leader infers it from the delivery count.
    public enum Cause {
        REJECTED,
        DELIVERY_LIMIT,
        /// The due time is malformed, or beyond the topic's retention.
        INVALID_DUE_TIME
    }
}
