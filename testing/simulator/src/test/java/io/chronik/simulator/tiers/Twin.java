package io.chronik.simulator.tiers;

import io.chronik.log.read.LogView.TimestampAndOffset;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// The untiered twin of a partition: every committed batch, in memory, with the answers that a log gives. It shares no
/// code with the product.
final class Twin {
    static final long OPEN = Long.MAX_VALUE;

    static final class Transaction {
        final long producerId;
        final long firstOffset;
        long markerOffset = OPEN;
        boolean aborted;

        Transaction(long producerId, long firstOffset) {
            this.producerId = producerId;
            this.firstOffset = firstOffset;
        }
    }

    /// One batch.
    ///
    /// @param transaction null for markers, and for records outside a transaction
    /// @param endPosition the size of the log up to the end of this batch
    record Entry(
            long baseOffset,
            long endOffset,
            int epoch,
            long producerId,
            boolean isAbortMarker,
            @Nullable Transaction transaction,
            List<Long> timestampsMs,
            ByteBuffer bytes,
            long endPosition) {
        @Override
        public String toString() {
            return "the batch [" + baseOffset + ", " + endOffset + ") of epoch " + epoch;
        }
    }

    private final List<Entry> entries = new ArrayList<>();
    private final List<Transaction> transactions = new ArrayList<>();
    private final Map<Long, Transaction> open = new TreeMap<>();

    /// It can be inside a batch, if the log starts there.
    private long truncatedToOffset;

    void add(RecordBatch batch) {
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
        batch.writeTo(bytes);
        List<Long> timestampsMs = new ArrayList<>();
        boolean aborts = false;
        for (Record record : batch) {
            timestampsMs.add(record.timestamp());
            aborts = batch.isControlBatch() && ControlRecordType.parse(record.key()) == ControlRecordType.ABORT;
        }
        Transaction transaction = null;
        if (batch.isControlBatch()) end(batch, aborts);
        else if (batch.isTransactional()) transaction = open.computeIfAbsent(batch.producerId(), _ -> begin(batch));
        entries.add(new Entry(
                batch.baseOffset(),
                batch.nextOffset(),
                batch.partitionLeaderEpoch(),
                batch.producerId(),
                aborts,
                transaction,
                timestampsMs,
                bytes.flip(),
                sizeBytes() + batch.sizeInBytes()));
    }

    private Transaction begin(RecordBatch first) {
        transactions.add(new Transaction(first.producerId(), first.baseOffset()));
        return transactions.getLast();
    }

    private void end(RecordBatch marker, boolean aborts) {
        Transaction ended = open.remove(marker.producerId());
        if (ended == null) return;
        ended.markerOffset = marker.baseOffset();
        ended.aborted = aborts;
    }

    /// Drops the batches that end above `offset`.
    void truncateTo(long offset) {
        List<Entry> kept =
                List.copyOf(entries.subList(0, entries.size() - from(offset).size()));
        truncatedToOffset = offset;
        entries.clear();
        transactions.clear();
        open.clear();
        for (Entry entry : kept)
            add(MemoryRecords.readableRecords(entry.bytes.duplicate()).firstBatch());
    }

    /// The first offset of the oldest open transaction with records from `startOffset` on, or the end offset.
    long lastStableOffset(long startOffset) {
        for (Entry entry : from(startOffset)) {
            if (entry.transaction != null && entry.transaction.markerOffset == OPEN) return entry.baseOffset;
        }
        return endOffset();
    }

    /// Whether a transaction that began below `offset` is open.
    boolean hasOpenBelow(long offset) {
        return open.values().stream().anyMatch(each -> each.firstOffset < offset);
    }

    long endOffset() {
        return Math.max(truncatedToOffset, entries.isEmpty() ? 0 : entries.getLast().endOffset);
    }

    long sizeBytes() {
        return entries.isEmpty() ? 0 : entries.getLast().endPosition;
    }

    /// The batches from the one that contains `offset` on.
    List<Entry> from(long offset) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).endOffset <= offset) low = middle + 1;
            else high = middle;
        }
        return entries.subList(low, entries.size());
    }

    /// The transactions with records below `offset` and no marker there, by first offset.
    List<Transaction> openAt(long offset) {
        return transactions.stream()
                .filter(each -> each.firstOffset < offset && each.markerOffset >= offset)
                .toList();
    }

    /// Among the records in [startOffset, limitOffset) that are `present`.
    Optional<TimestampAndOffset> firstAtOrAfter(
            long timestampMs, long startOffset, long limitOffset, LongPredicate present) {
        return records(startOffset, limitOffset, present).stream()
                .filter(record -> record.timestampMs() >= timestampMs)
                .findFirst();
    }

    /// The first of those with the largest timestamp.
    Optional<TimestampAndOffset> maxTimestamp(long startOffset, long limitOffset, LongPredicate present) {
        return records(startOffset, limitOffset, present).stream()
                .reduce((best, next) -> next.timestampMs() > best.timestampMs() ? next : best);
    }

    private List<TimestampAndOffset> records(long startOffset, long limitOffset, LongPredicate present) {
        List<TimestampAndOffset> records = new ArrayList<>();
        for (Entry entry : from(startOffset)) {
            long endOffset = Math.min(entry.endOffset, limitOffset);
            for (long offset = Math.max(entry.baseOffset, startOffset); offset < endOffset; offset++) {
                long timestampMs = entry.timestampsMs.get((int) (offset - entry.baseOffset));
                if (present.test(offset)) records.add(new TimestampAndOffset(timestampMs, offset, entry.epoch));
            }
        }
        return records;
    }

    /// The first offset with an epoch above `epoch`, or the end offset. Batches below `startOffset` do not count,
    /// because an unclean leader may continue after them with batches of an older epoch.
    long endOf(int epoch, long startOffset) {
        for (Entry entry : from(startOffset)) if (entry.epoch > epoch) return entry.baseOffset;
        return endOffset();
    }

    /// The epoch of the record at `offset`, which must exist.
    int epochAt(long offset) {
        return from(offset).getFirst().epoch;
    }
}
