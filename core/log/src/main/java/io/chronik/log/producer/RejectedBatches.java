package io.chronik.log.producer;

import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/// Remembers, per producer, the first batch that was rejected with a retriable error. The producer will retry it,
/// so its later batches must not be accepted first. This matters only when the log does not know the producer's
/// last sequence number. Owned by the log's lane.
final class RejectedBatches {
    /// The maximum number of producers. The oldest entry is dropped first.
    private static final int MAX_PRODUCERS = 1_000;

    private record First(short epoch, int sequence) {}

    private final Map<Long, First> byProducer = new LinkedHashMap<>(0);

    /// The batch at `at` was rejected.
    void add(ByteBuffer buffer, int at) {
        First rejected = new First(BatchHeader.producerEpoch(buffer, at), BatchHeader.baseSequence(buffer, at));
        byProducer.merge(
                BatchHeader.producerId(buffer, at),
                rejected,
                (known, next) -> known.epoch == next.epoch && known.sequence <= next.sequence ? known : next);
        if (byProducer.size() > MAX_PRODUCERS)
            byProducer.remove(byProducer.keySet().iterator().next());
    }

    void remove(long producerId) {
        if (!byProducer.isEmpty()) byProducer.remove(producerId);
    }

    void clear() {
        byProducer.clear();
    }

    /// Whether a rejected batch of the same producer and epoch must precede the batch at `at`.
    boolean mustPrecede(ByteBuffer buffer, int at) {
        First first = byProducer.get(BatchHeader.producerId(buffer, at));
        return first != null
                && first.epoch == BatchHeader.producerEpoch(buffer, at)
                && first.sequence < BatchHeader.baseSequence(buffer, at);
    }
}
