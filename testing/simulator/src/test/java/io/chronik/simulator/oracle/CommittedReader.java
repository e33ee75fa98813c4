package io.chronik.simulator.oracle;

import io.chronik.log.read.LogView;
import io.chronik.log.segment.AbortedTransaction;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;

/// The rule by which a `read_committed` consumer drops the batches of aborted transactions.
final class CommittedReader {
    private final PriorityQueue<AbortedTransaction> ahead =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    private final Set<Long> aborting = new HashSet<>();

    /// Throws like [LogView#aborted].
    CommittedReader(LogView log, long fromOffset, long toOffset) {
        this(log.aborted(fromOffset, toOffset));
    }

    CommittedReader(List<AbortedTransaction> aborted) {
        ahead.addAll(aborted);
    }

    /// Whether the consumer gets the records of `batch`. Call it for each batch, in order.
    boolean accepts(Batch batch) {
        while (!ahead.isEmpty() && ahead.peek().firstOffset() < batch.endOffset())
            aborting.add(ahead.remove().producerId());
        if (batch.kind() == Batch.Kind.ABORT) aborting.remove(batch.producerId());
        return batch.kind() == Batch.Kind.PLAIN
                || (batch.kind() == Batch.Kind.IN_TRANSACTION && !aborting.contains(batch.producerId()));
    }
}
