package io.chronik.admin.record;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Tells which batches of a fetch response a `read_committed` consumer sees. Ask about every batch, in order.
public final class CommittedBatches {
    private final PriorityQueue<AbortedTransaction> ahead =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    private final Set<Long> aborting = new HashSet<>();

    public CommittedBatches(List<AbortedTransaction> aborted) {
        ahead.addAll(aborted);
    }

    /// False for transaction markers, and for aborted and empty batches.
    public boolean hasRecords(DefaultRecordBatch batch) {
        return !isAborted(batch) && !batch.isControlBatch() && batch.countOrNull() > 0;
    }

    /// Whether `batch` has the records of an aborted transaction.
    public boolean isAborted(RecordBatch batch) {
        while (!ahead.isEmpty() && ahead.element().firstOffset() <= batch.lastOffset())
            aborting.add(ahead.remove().producerId());
        if (batch.isControlBatch()) aborting.remove(batch.producerId());
        return batch.isTransactional() && aborting.contains(batch.producerId());
    }
}
