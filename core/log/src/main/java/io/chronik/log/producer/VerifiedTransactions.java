package io.chronik.log.producer;

import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// The transactions that their coordinator has verified for this partition but that have not written here yet
/// (KIP-890). A transaction that its coordinator does not know would never get a marker, so it must not start. A
/// verification is valid until the producer's next batch or marker. Owned by the log's lane.
final class VerifiedTransactions {
    /// `ownEpoch` means that no other transaction of the producer has this epoch, so its sequence numbers start at
    /// 0.
    private record Verification(short epoch, boolean ownEpoch) {}

    private final Map<Long, Verification> byProducer = new HashMap<>();

    /// Ignores a late verification of an older producer epoch.
    void add(long producerId, short epoch, boolean ownEpoch) {
        Verification known = byProducer.get(producerId);
        if (known == null || known.epoch <= epoch) byProducer.put(producerId, new Verification(epoch, ownEpoch));
    }

    void remove(long producerId) {
        if (!byProducer.isEmpty()) byProducer.remove(producerId);
    }

    void clear() {
        byProducer.clear();
    }

    /// Whether the batch at `at` must be the first one of its producer's epoch.
    boolean startSequences(ByteBuffer buffer, int at) {
        Verification verification = byProducer.get(BatchHeader.producerId(buffer, at));
        return verification != null && verification.ownEpoch;
    }

    /// Rejects the data batch at `at` if it is transactional but its transaction is neither open nor verified, or
    /// if it is not transactional although its producer has an open transaction. `known` is the producer's state.
    Optional<Rejected> check(@Nullable ProducerEntry known, ByteBuffer buffer, int at) {
        if (!BatchHeader.isTransactional(buffer, at)) {
            return known == null || known.open() == null
                    ? Optional.empty()
                    : rejected(buffer, at, "writes outside of its open transaction");
        }
        short epoch = BatchHeader.producerEpoch(buffer, at);
        if (known != null && known.isInTransaction(epoch)) return Optional.empty();
        long producerId = BatchHeader.producerId(buffer, at);
        Verification verification = byProducer.get(producerId);
        if (verification == null || verification.epoch != epoch)
            return rejected(buffer, at, "has no open transaction in this partition");
        if (known == null || known.open() == null) return Optional.empty();
        // The next marker would end both, and could commit what was aborted. Every client retries this error.
        return Optional.of(new Rejected(
                Errors.NOT_ENOUGH_REPLICAS,
                "an earlier transaction of producer " + producerId + " is still open in this partition; if that lasts,"
                        + " abort it with `chronik transactions abort --hanging`"));
    }

    private static Optional<Rejected> rejected(ByteBuffer buffer, int at, String why) {
        return Optional.of(
                new Rejected(Errors.INVALID_TXN_STATE, "producer " + BatchHeader.producerId(buffer, at) + " " + why));
    }
}
