package io.chronik.log.producer;

import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// The transactions that may begin in a log, as their coordinators have said (KIP-890): one that a coordinator does
/// not know of would never end here. Each counts until its producer's next batch or marker. Owned by the log's lane.
final class VerifiedTransactions {
    /// `ownEpoch`: no other transaction of the producer has this epoch, so that its sequences begin with 0.
    private record Admission(short epoch, boolean ownEpoch) {}

    private final Map<Long, Admission> byProducer = new HashMap<>();

    /// An answer about an earlier epoch may come late.
    void add(long producerId, short epoch, boolean ownEpoch) {
        Admission known = byProducer.get(producerId);
        if (known == null || known.epoch <= epoch) byProducer.put(producerId, new Admission(epoch, ownEpoch));
    }

    void remove(long producerId) {
        byProducer.remove(producerId);
    }

    void clear() {
        byProducer.clear();
    }

    /// Whether the batch at `at` can only be the first of its producer's epoch.
    boolean startSequences(ByteBuffer buffer, int at) {
        Admission admission = byProducer.get(BatchHeader.producerId(buffer, at));
        return admission != null && admission.ownEpoch;
    }

    /// What to answer to the data batch at `at` when it is not part of the transaction that it says, or not of the
    /// one that is open. `known` is its producer.
    Optional<Rejected> check(@Nullable ProducerEntry known, ByteBuffer buffer, int at) {
        if (!BatchHeader.isTransactional(buffer, at)) {
            return known == null || known.open() == null
                    ? Optional.empty()
                    : refused(buffer, at, "writes outside of its open transaction");
        }
        short epoch = BatchHeader.producerEpoch(buffer, at);
        if (known != null && known.isInTransaction(epoch)) return Optional.empty();
        Admission admission = byProducer.get(BatchHeader.producerId(buffer, at));
        return admission != null && admission.epoch == epoch
                ? Optional.empty()
                : refused(buffer, at, "has no open transaction here");
    }

    private static Optional<Rejected> refused(ByteBuffer buffer, int at, String why) {
        return Optional.of(
                new Rejected(Errors.INVALID_TXN_STATE, "producer " + BatchHeader.producerId(buffer, at) + " " + why));
    }
}
