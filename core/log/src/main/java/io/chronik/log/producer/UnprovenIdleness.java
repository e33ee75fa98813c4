package io.chronik.log.producer;

import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.List;

/// Producers up to `highestId` were forgotten at `atMs` or earlier, because all their batches had old timestamps.
/// Clients choose timestamps, so one of them may still retry. A retry has the timestamps of its original.
record UnprovenIdleness(long highestId, long atMs) {
    static final UnprovenIdleness NONE = new UnprovenIdleness(-1, 0);

    static boolean looksIdle(ProducerEntry entry, long nowMs) {
        return entry.batches().stream().allMatch(batch -> isOld(batch.timestampMs(), nowMs));
    }

    private static boolean isOld(long timestampMs, long nowMs) {
        return timestampMs < nowMs - ProducerStates.MIN_IDLE_MS;
    }

    UnprovenIdleness with(long producerId, long nowMs) {
        return new UnprovenIdleness(Math.max(highestId, producerId), Math.max(atMs, nowMs));
    }

    /// Whether the batch at `at`, whose producer is unknown, may be in the log already. A producer with an open
    /// transaction is never forgotten.
    boolean mayBeRetry(ByteBuffer buffer, int at, long nowMs) {
        return BatchHeader.producerId(buffer, at) <= highestId
                && nowMs < atMs + ProducerStates.RETRYING_MS
                && isOld(BatchHeader.maxTimestamp(buffer, at), atMs)
                && !BatchHeader.isTransactional(buffer, at);
    }

    /// The form in a [ProducerSnapshot]: a producer with a negative id, which an older release lets expire.
    ProducerEntry toEntry() {
        return new ProducerEntry(-2 - highestId, (short) 0, atMs, List.of());
    }

    /// Adds a result of [#toEntry].
    UnprovenIdleness withStored(ProducerEntry stored) {
        return with(-2 - stored.producerId(), stored.updatedMs());
    }
}
