package io.chronik.log.producer;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The transactions that their coordinator has verified for this partition but that have not written here yet
/// (KIP-890). A transaction that its coordinator does not know would never get a marker, so it must not start. A
/// verification is valid until the producer's next batch or marker. Owned by the log's lane.
final class VerifiedTransactions {
    /// `ownEpoch` means that no other transaction of the producer has this epoch, so its sequence numbers start at
    /// 0.
    record Verification(short epoch, boolean ownEpoch) {}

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

    @Nullable
    Verification of(long producerId) {
        return byProducer.isEmpty() ? null : byProducer.get(producerId);
    }
}
