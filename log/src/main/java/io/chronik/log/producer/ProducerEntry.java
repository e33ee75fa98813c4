package io.chronik.log.producer;

import io.chronik.log.batch.EndMarker;
import java.util.List;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// What the log remembers of one producer id: its epoch, its last ten batches, the oldest first, and its
/// transaction. Immutable. `updatedMs` is when it last appended, by the log's clock: what its expiry counts from.
public record ProducerEntry(
        long producerId, short epoch, long updatedMs, List<Batch> batches, Transactions transactions) {
    /// Producers have up to five on their way to one node, and when another one leads, new ones on their way there
    /// before they hear what became of the others.
    private static final int BATCHES_KEPT = 10;

    /// A batch that was appended: its sequences and offsets (both inclusive) and its timestamp.
    public record Batch(int firstSequence, int lastSequence, long baseOffset, long lastOffset, long timestampMs) {}

    /// A transaction without a marker: where it began, and when, by the log's clock.
    record Open(long firstOffset, long sinceMs) {}

    /// `coordinatorEpoch` is that of the last marker, and `endedAt` its offset; both -1 without one.
    public record Transactions(
            int coordinatorEpoch, long endedAt, @Nullable Open open) {
        public static final Transactions NONE = new Transactions(-1, -1, null);

        Transactions begun(Open transaction) {
            return new Transactions(coordinatorEpoch, endedAt, transaction);
        }
    }

    public ProducerEntry {
        batches = List.copyOf(batches);
    }

    /// One that never had a transaction.
    public ProducerEntry(long producerId, short epoch, long updatedMs, List<Batch> batches) {
        this(producerId, epoch, updatedMs, batches, Transactions.NONE);
    }

    /// One that has appended nothing yet.
    static ProducerEntry of(long producerId, short epoch) {
        return new ProducerEntry(producerId, epoch, 0, List.of());
    }

    @Nullable
    Open open() {
        return transactions.open;
    }

    /// This entry after the end of a transaction of which compaction has left the epoch alone.
    ProducerEntry in(short newEpoch, long nowMs) {
        return new ProducerEntry(producerId, newEpoch, nowMs, newEpoch == epoch ? batches : List.of(), transactions);
    }

    /// The same without its open transaction.
    ProducerEntry closed() {
        Transactions ended = new Transactions(transactions.coordinatorEpoch, transactions.endedAt, null);
        return new ProducerEntry(producerId, epoch, updatedMs, batches, ended);
    }

    ProducerEntry withoutSequences() {
        return new ProducerEntry(producerId, epoch, updatedMs, List.of(), transactions);
    }

    boolean isInTransaction(short ofEpoch) {
        return transactions.open != null && epoch == ofEpoch;
    }

    /// This entry after `batch`. A newer epoch forgets the batches of the older one.
    ProducerEntry with(short batchEpoch, Batch batch, boolean transactional, long nowMs) {
        int kept = batchEpoch == epoch ? Math.min(batches.size(), BATCHES_KEPT - 1) : 0;
        Batch[] next = new Batch[kept + 1];
        for (int i = 0; i < kept; i++) next[i] = batches.get(batches.size() - kept + i);
        next[kept] = batch;
        boolean begins = transactional && transactions.open == null;
        return new ProducerEntry(
                producerId,
                batchEpoch,
                nowMs,
                List.of(next),
                begins ? transactions.begun(new Open(batch.baseOffset, nowMs)) : transactions);
    }

    /// This entry after the end of its transaction. The epoch may have gone up with it: then sequences begin anew.
    ProducerEntry ended(EndMarker marker, long offset, long nowMs) {
        return new ProducerEntry(
                producerId,
                marker.producerEpoch(),
                nowMs,
                marker.producerEpoch() == epoch ? batches : List.of(),
                new Transactions(marker.coordinatorEpoch(), offset, null));
    }

    int lastSequence() {
        return batches.isEmpty() ? RecordBatch.NO_SEQUENCE : batches.getLast().lastSequence;
    }

    long lastTimestampMs() {
        return batches.isEmpty() ? RecordBatch.NO_TIMESTAMP : batches.getLast().timestampMs;
    }
}
