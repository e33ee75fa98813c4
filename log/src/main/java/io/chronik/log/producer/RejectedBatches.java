package io.chronik.log.producer;

import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/// Batches of producers that were refused for the moment: they come again, and what their producer has sent behind
/// them may not be taken before. Needed where the log does not know the producer's last sequence. Owned by the log's
/// lane.
final class RejectedBatches {
    /// Producers; those that were refused longest ago are forgotten first.
    private static final int MOST = 1_000;

    private record First(short epoch, int sequence) {}

    private final Map<Long, First> byProducer = new LinkedHashMap<>(0);

    /// The batch at `at` was refused.
    void add(ByteBuffer buffer, int at) {
        First refused = new First(BatchHeader.producerEpoch(buffer, at), BatchHeader.baseSequence(buffer, at));
        byProducer.merge(
                BatchHeader.producerId(buffer, at),
                refused,
                (known, next) -> known.epoch == next.epoch && known.sequence <= next.sequence ? known : next);
        if (byProducer.size() > MOST)
            byProducer.remove(byProducer.keySet().iterator().next());
    }

    void remove(long producerId) {
        byProducer.remove(producerId);
    }

    void clear() {
        byProducer.clear();
    }

    /// Whether another batch of its producer and epoch has to come before that at `at`.
    boolean belongBefore(ByteBuffer buffer, int at) {
        First first = byProducer.get(BatchHeader.producerId(buffer, at));
        return first != null
                && first.epoch == BatchHeader.producerEpoch(buffer, at)
                && first.sequence < BatchHeader.baseSequence(buffer, at);
    }
}
