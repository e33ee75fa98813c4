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

/// Goes through the segments of a log with a compaction, from the first on, and knows of each batch what became of
/// its transaction. One thread.
final class TransactionSweep {
    private final LogView log;

    /// Those that were aborted and begin further on, in the order in which they begin.
    private final Deque<AbortedTransaction> ahead = new ArrayDeque<>();

    /// Producers whose transaction here was aborted.
    private final Set<Long> aborting = new HashSet<>();

    /// Producers that have written since their last marker.
    private final Set<Long> unended = new HashSet<>();

    /// All transactions in the segments have ended.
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

    /// Passes a marker. True when nothing is left of what it ends.
    boolean endsNothing(ByteBuffer marker) {
        long producerId = BatchHeader.producerId(marker, 0);
        // Also that of a transaction whose records are gone: the next one of its producer is another.
        reach(BatchHeader.baseOffset(marker, 0));
        aborting.remove(producerId);
        return !unended.remove(producerId);
    }
}
