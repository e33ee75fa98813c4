package io.chronik.log.cleaner;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.AbortedTransaction;
import io.chronik.log.segment.Segment;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/// Follows a compaction through the segments of a log, from the first one on, and knows the outcome of each batch's
/// transaction. Not thread-safe.
final class TransactionSweep {
    private final LogView log;

    /// The aborted transactions that start later, sorted by first offset.
    private final Deque<AbortedTransaction> ahead = new ArrayDeque<>();

    /// The producers whose current transaction was aborted.
    private final Set<Long> aborting = new HashSet<>();

    /// Producers that have written since their last marker.
    private final Set<Long> unended = new HashSet<>();

    /// All transactions in the compacted segments must have ended.
    TransactionSweep(LogView log) {
        this.log = log;
    }

    void enter(Segment segment) {
        ahead.clear();
        aborting.clear();
        log.aborted(segment.baseOffset(), segment.nextOffset()).stream()
                .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                .forEach(ahead::add);
    }

    /// Whether the data batch at the start of `batch` was aborted.
    boolean isAborted(ByteBuffer batch) {
        if (!BatchHeader.isTransactional(batch, 0) || BatchHeader.isControl(batch, 0)) return false;
        long producerId = BatchHeader.producerId(batch, 0);
        reach(BatchHeader.baseOffset(batch, 0));
        unended.add(producerId);
        return aborting.contains(producerId);
    }

    private void reach(long offset) {
        while (!ahead.isEmpty() && ahead.peek().firstOffset() <= offset)
            aborting.add(ahead.remove().producerId());
    }

    /// Processes a marker. Returns true if no batch of its transaction is left.
    boolean endsNothing(ByteBuffer marker) {
        long producerId = BatchHeader.producerId(marker, 0);
        // Also consumes an aborted transaction whose records are gone, so that it is not confused with the
        // producer's next one.
        reach(BatchHeader.baseOffset(marker, 0));
        aborting.remove(producerId);
        return !unended.remove(producerId);
    }

    /// Whether a transaction has batches among those that were processed, and its marker behind them.
    boolean hasUnended() {
        return !unended.isEmpty();
    }
}
