package io.chronik.log.producer;

/// Producers up to `highestId` were evicted at `atMs` or earlier, because all their batches had old timestamps.
/// Clients choose timestamps, so one of them may still retry. A retry has the timestamps of its original.
public record EvictedProducers(long highestId, long atMs) {
    public static final EvictedProducers NONE = new EvictedProducers(-1, 0);

    /// How long after its append a client may send a batch again: librdkafka's default timeout, and time to notice it.
    static final long RETRYING_MS = ProducerEviction.MIN_IDLE_MS + 5_000;

    static boolean looksIdle(ProducerEntry entry, long nowMs) {
        return entry.batches().stream().allMatch(batch -> batch.isSkipped() || isOld(batch.timestampMs(), nowMs));
    }

    private static boolean isOld(long timestampMs, long nowMs) {
        return timestampMs < nowMs - ProducerEviction.MIN_IDLE_MS;
    }

    EvictedProducers with(long producerId, long nowMs) {
        return new EvictedProducers(Math.max(highestId, producerId), Math.max(atMs, nowMs));
    }

    /// Whether `sent`, whose producer is unknown, may be in the log already. A producer with an open transaction is
    /// never evicted.
    boolean mayHaveWritten(SentBatch sent, long nowMs) {
        return sent.producerId() <= highestId
                && nowMs < atMs + RETRYING_MS
                && isOld(sent.maxTimestampMs(), atMs)
                && !sent.isTransactional();
    }
}
