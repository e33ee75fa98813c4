package io.chronik.log.producer;

import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.AbortedTransaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;

/// A consumer with `read_committed`, as Kafka's is: it leaves out what a producer wrote from where an aborted
/// transaction of it began, up to the producer's next abort marker. What it knows of one response it has forgotten
/// at the next.
public final class CommittedReader {
    private CommittedReader() {}

    /// All that it sees in [fromOffset, toOffset), asking for `maxBytes` at a time.
    public static List<Record> read(LogView log, long fromOffset, long toOffset, int maxBytes) throws IOException {
        List<Record> seen = new ArrayList<>();
        for (long next = fromOffset; next < toOffset; ) {
            try (LogSlice slice = log.read(next, toOffset, maxBytes, true)) {
                if (slice.sizeBytes() == 0) break;
                next = take(MemoryRecords.readableRecords(slice.copy()), next, log.aborted(next, toOffset), seen);
            }
        }
        return seen;
    }

    /// Returns where to go on.
    private static long take(
            MemoryRecords records, long fromOffset, List<AbortedTransaction> aborted, List<Record> seen) {
        PriorityQueue<AbortedTransaction> ahead =
                new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
        ahead.addAll(aborted);
        Set<Long> aborting = new HashSet<>();
        long next = fromOffset;
        for (MutableRecordBatch batch : records.batches()) {
            next = batch.nextOffset();
            while (!ahead.isEmpty() && ahead.peek().firstOffset() <= batch.lastOffset()) {
                aborting.add(ahead.remove().producerId());
            }
            if (TransactionHistory.kind(batch) == TransactionHistory.Kind.ABORT) aborting.remove(batch.producerId());
            boolean hidden =
                    batch.isControlBatch() || (batch.isTransactional() && aborting.contains(batch.producerId()));
            if (hidden) continue;
            for (Record record : batch) if (record.offset() >= fromOffset) seen.add(record);
        }
        return next;
    }
}
