package io.chronik.log.producer;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// The state of one producer id in a log: its epoch, its last ten batches (oldest first), and its transaction.
/// Immutable. `updatedMs` is the time of its last append by the log's clock, from which expiration is measured.
public record ProducerEntry(
        long producerId, short epoch, long updatedMs, List<Batch> batches, Transactions transactions) {
    /// A producer has up to five batches in flight to one node. After a leader change it can send five more to the
    /// new leader before it learns the outcome of the first five.
    private static final int BATCHES_KEPT = 10;

    /// An appended batch. Its sequence and offset ranges are inclusive.
    public record Batch(int firstSequence, int lastSequence, long baseOffset, long lastOffset, long timestampMs) {
        /// This batch with an empty range of offsets, because an operator has given up its records.
        Batch skipped() {
            return new Batch(firstSequence, lastSequence, lastOffset + 1, lastOffset, timestampMs);
        }

        private Batch at(long otherTimestampMs) {
            return new Batch(firstSequence, lastSequence, baseOffset, lastOffset, otherTimestampMs);
        }

        boolean contains(int sequence) {
            return !BatchHeader.precedes(sequence, firstSequence) && !BatchHeader.precedes(lastSequence, sequence);
        }

        boolean isSkipped() {
            return baseOffset > lastOffset;
        }
    }

    /// An open transaction: its first offset, and its start time by the log's clock.
    record Open(long firstOffset, long sinceMs) {}

    /// `coordinatorEpoch` and `endedAt` are the coordinator epoch and offset of the last marker, or -1 if there is
    /// none.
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

    /// A producer that has never had a transaction.
    public ProducerEntry(long producerId, short epoch, long updatedMs, List<Batch> batches) {
        this(producerId, epoch, updatedMs, batches, Transactions.NONE);
    }

    /// A producer that has not appended yet.
    static ProducerEntry of(long producerId, short epoch) {
        return new ProducerEntry(producerId, epoch, 0, List.of());
    }

    @Nullable
    Open open() {
        return transactions.open;
    }

    /// This entry after a marker that compaction has emptied, so that only its producer epoch and offset are known.
    ProducerEntry in(short newEpoch, long offset, long nowMs) {
        Transactions ended = new Transactions(transactions.coordinatorEpoch, offset, transactions.open);
        return new ProducerEntry(producerId, newEpoch, nowMs, newEpoch == epoch ? batches : List.of(), ended);
    }

    /// This entry without its open transaction.
    ProducerEntry closed() {
        Transactions ended = new Transactions(transactions.coordinatorEpoch, transactions.endedAt, null);
        return new ProducerEntry(producerId, epoch, updatedMs, batches, ended);
    }

    /// What this entry knows from the batches below `offset`, without an open transaction. Empty if there are none.
    Optional<ProducerEntry> before(long offset) {
        List<Batch> older =
                batches.stream().filter(batch -> batch.lastOffset < offset).toList();
        boolean endedBefore = transactions.endedAt < offset;
        if (older.isEmpty() && !(batches.isEmpty() && endedBefore)) return Optional.empty();
        Transactions known = endedBefore ? closed().transactions : Transactions.NONE;
        return Optional.of(new ProducerEntry(producerId, epoch, updatedMs, older, known));
    }

    /// This entry without its last batches, as far as they are `lost`. Other lost ones are marked as skipped.
    ProducerEntry without(Predicate<Batch> lost) {
        return new ProducerEntry(
                producerId,
                epoch,
                updatedMs,
                batches.reversed().stream()
                        .dropWhile(lost.or(Batch::isSkipped))
                        .map(batch -> lost.test(batch) ? batch.skipped() : batch)
                        .toList()
                        .reversed(),
                transactions);
    }

    /// Whether the transaction of `batch` has its marker.
    boolean hasEnded(Batch batch) {
        return batch.lastOffset < transactions.endedAt;
    }

    /// Whether a batch of a transaction that has ended began with `sequence`.
    boolean hasEndedBatchAt(int sequence) {
        return batches.stream().anyMatch(batch -> batch.firstSequence == sequence && hasEnded(batch));
    }

    /// This entry after a batch whose header may not show the highest timestamp that the producer gave its
    /// records. Skipped batches then stand for all timestamps.
    ProducerEntry withUnknownTimestamps() {
        if (!hasSkippedBatch()) return this;
        List<Batch> marked = batches.stream()
                .map(batch -> batch.isSkipped() ? batch.at(Long.MAX_VALUE) : batch)
                .toList();
        return new ProducerEntry(producerId, epoch, updatedMs, marked, transactions);
    }

    boolean hasSkippedBatch() {
        for (Batch batch : batches) if (batch.isSkipped()) return true;
        return false;
    }

    /// Whether the batch with `sequence` is skipped, and its producer may still await it.
    boolean hasSkippedBatchAt(int sequence) {
        return batches.stream().anyMatch(batch -> batch.isSkipped() && batch.contains(sequence) && !hasEnded(batch));
    }

    boolean isInTransaction(short ofEpoch) {
        return transactions.open != null && epoch == ofEpoch;
    }

    /// This entry after `batch`. A new epoch drops the batches of the old one.
    ProducerEntry with(short batchEpoch, Batch batch, boolean transactional, long nowMs) {
        boolean begins = transactional && transactions.open == null;
        return new ProducerEntry(
                producerId,
                batchEpoch,
                nowMs,
                batchEpoch == epoch ? batchesWith(batch) : List.of(batch),
                begins ? transactions.begun(new Open(batch.baseOffset, nowMs)) : transactions);
    }

    /// Copies the references as objects, because a cast of each would load every batch from memory.
    @SuppressWarnings("unchecked")
    private List<Batch> batchesWith(Batch newest) {
        Object[] next = batches.toArray();
        if (next.length < BATCHES_KEPT) next = Arrays.copyOf(next, next.length + 1);
        else System.arraycopy(next, 1, next, 0, next.length - 1);
        next[next.length - 1] = newest;
        return (List<Batch>) (List<?>) List.of(next);
    }

    /// This entry after a transaction marker. If the marker bumps the epoch, sequence numbers restart.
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

    /// The sequence number with which the producer's next batch of `batchEpoch` should begin.
    int nextSequence(short batchEpoch) {
        return batchEpoch == epoch ? BatchHeader.sequenceAfter(lastSequence(), 1) : 0;
    }

    /// The last offset of the last batch, or -1.
    long lastBatchOffset() {
        return batches.isEmpty() ? -1 : batches.getLast().lastOffset;
    }

    /// The last offset of the last batch or marker, or -1.
    long lastOffset() {
        return Math.max(transactions.endedAt, lastBatchOffset());
    }

    long lastTimestampMs() {
        return batches.isEmpty() ? RecordBatch.NO_TIMESTAMP : batches.getLast().timestampMs;
    }
}
