package io.chronik.log.producer;

import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Remembers, per producer, the batches that were rejected while later ones may be in flight. Those must neither be
/// accepted first nor be blamed for the gap. Owned by the log's lane.
final class RejectedBatches {
    /// The maximum number of producers. The oldest entry is dropped first.
    private static final int MAX_PRODUCERS = 1_000;

    /// The first sequence numbers of the lowest rejected batch, and of the one that was rejected last.
    private record Sequences(short epoch, int lowest, int latest, Errors errorBehind) {}

    private final Map<Long, Sequences> byProducer = new LinkedHashMap<>(0);

    /// The batch at `at` was rejected, and those in flight behind it get `errorBehind`.
    void add(ByteBuffer buffer, int at, Errors errorBehind) {
        int sequence = BatchHeader.baseSequence(buffer, at);
        byProducer.merge(
                BatchHeader.producerId(buffer, at),
                new Sequences(BatchHeader.producerEpoch(buffer, at), sequence, sequence, errorBehind),
                (known, next) -> known.epoch == next.epoch
                        ? new Sequences(known.epoch, Math.min(known.lowest, sequence), sequence, errorBehind)
                        : next);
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
        Sequences rejected = of(buffer, at);
        return rejected != null && rejected.lowest < BatchHeader.baseSequence(buffer, at);
    }

    /// The error for the batch at `at` if it was in flight behind the one that was rejected last. Its own retry is not,
    /// so a producer that has given up on the earlier batch is not kept waiting.
    Optional<Errors> errorBehindLatest(ByteBuffer buffer, int at) {
        return Optional.ofNullable(of(buffer, at))
                .filter(rejected -> rejected.latest < BatchHeader.baseSequence(buffer, at))
                .map(Sequences::errorBehind);
    }

    private @Nullable Sequences of(ByteBuffer buffer, int at) {
        Sequences rejected = byProducer.get(BatchHeader.producerId(buffer, at));
        return rejected != null && rejected.epoch == BatchHeader.producerEpoch(buffer, at) ? rejected : null;
    }
}
