package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Recognizes valid batches that are the value of a record, when a search behind a destroyed header finds them. They
/// do not lead to the log's later batches: they overlap their offsets, or end too close to them for a damaged batch to
/// fit in between. A mistake would hide intact records, so in doubt the batches are the log's. Not thread-safe.
public final class NestedBatches {
    /// The adjacent batches in [from, to). Those from `steadyFrom` on have consecutive offsets, in [baseOffset,
    /// nextOffset), and the last one begins at `last`.
    private record Run(int from, int steadyFrom, int last, int to, long baseOffset, long nextOffset, boolean isKnown) {}

    private final BatchScanner scanner;
    private final IntPredicate isIndexed;

    /// The first run of the log's own batches in [searchedFrom, searchedTo), if there is one.
    private @Nullable Run own;

    private int searchedFrom = Integer.MAX_VALUE;
    private int searchedTo;

    /// @param isIndexed whether a batch of the log is known to begin at a position
    public NestedBatches(BatchScanner scanner, IntPredicate isIndexed) {
        this.scanner = scanner;
        this.isIndexed = isIndexed;
    }

    /// The end of the batches at `position` if they are in a value, or else -1. The log's batches before `limit` have
    /// at least `minOffset`. It moves the scanner.
    public int endOfValue(int position, int limit, long minOffset) throws IOException {
        Run found = runAt(position, limit);
        Run later = mayBeValue(found) ? ownRunFrom(found.to, limit, minOffset) : null;
        if (later == null) return -1;
        return later.baseOffset < found.nextOffset || later.from - found.to < BatchHeader.SIZE ? found.to : -1;
    }

    /// The log's own batches mostly end with a damaged one that still has its base offset. The callers have other
    /// checks for a run of up to a page.
    private boolean mayBeValue(Run run) throws IOException {
        if (run.isKnown || run.steadyFrom > run.from || run.to - run.from <= Disk.PAGE_BYTES) return false;
        if (scanner.end() - run.to < BatchHeader.SIZE || !scanner.batchAt(run.last)) return false;
        return scanner.bytes(run.to, run.to + Long.BYTES).getLong(0) != run.nextOffset;
    }

    private @Nullable Run ownRunFrom(int from, int limit, long minOffset) throws IOException {
        if (from >= searchedFrom && limit == searchedTo && (own == null || from <= own.from)) return own;
        own = null;
        for (int at = scanner.findBatch(from, limit, minOffset); at >= 0 && own == null; ) {
            Run run = runAt(at, limit);
            if (run.isKnown || endsLog(run, limit)) own = run;
            else at = scanner.findBatch(run.to, limit, minOffset);
        }
        searchedFrom = from;
        searchedTo = limit;
        return own;
    }

    /// Two batches must confirm each other's offsets. A single zero behind them is the end of a record.
    private boolean endsLog(Run run, int limit) throws IOException {
        if (run.steadyFrom == run.last || !scanner.batchAt(run.last)) return false;
        return run.to == limit || (limit - run.to >= BatchHeader.SIZE && scanner.zerosEnd(run.to, limit) == limit);
    }

    /// Follows the headers from the valid batch at `from`, up to the first that is indexed.
    private Run runAt(int from, int limit) throws IOException {
        int steadyFrom = from;
        int last = from;
        int to = from;
        long baseOffset = -1;
        long nextOffset = -1;
        boolean isKnown = false;
        while (!isKnown && to < limit && scanner.headerAt(to)) {
            if (scanner.baseOffset() != nextOffset) {
                steadyFrom = to;
                baseOffset = scanner.baseOffset();
            }
            nextOffset = scanner.nextOffset();
            isKnown = isIndexed.test(to);
            last = to;
            to += scanner.sizeBytes();
        }
        return new Run(from, steadyFrom, last, Math.min(to, limit), baseOffset, nextOffset, isKnown);
    }
}
