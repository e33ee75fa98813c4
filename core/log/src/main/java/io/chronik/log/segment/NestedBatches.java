package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import java.io.IOException;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Recognizes valid batches that are the value of a record, when a search behind a destroyed header finds them. They
/// do not lead to the log's later batches: they overlap their offsets, or end too close to them for a damaged batch to
/// fit in between. Not thread-safe.
public final class NestedBatches {
    /// Adjacent batches in [from, to). `lowOffset` and `highOffset` are base offsets at its two ends, chosen so that a
    /// single corrupt one cannot widen the run.
    private record Run(int from, int to, long lowOffset, long highOffset, boolean endsIntact, boolean isKnown) {}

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
        Run later = found.isKnown ? null : ownRunFrom(found.to, limit, minOffset);
        if (later == null) return -1;
        boolean overlaps = later.lowOffset <= found.highOffset;
        boolean leavesNoRoom = found.endsIntact && later.from - found.to < BatchHeader.SIZE;
        return overlaps || leavesNoRoom ? found.to : -1;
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

    /// A misplaced block can be the last data too, but it is short, and ends inside a batch.
    private boolean endsLog(Run run, int limit) throws IOException {
        boolean isLong = run.to - run.from > BatchVerifier.RUN_BYTES;
        if (scanner.zerosEnd(run.to, limit) == limit) return run.endsIntact || isLong;
        return isLong && scanner.isCutShort(run.to);
    }

    /// Follows the headers from the valid batch at `from`, up to the first that is indexed.
    private Run runAt(int from, int limit) throws IOException {
        int to = from;
        int last = from;
        long lowOffset = 0;
        long highOffset = 0;
        long lastOffset = Long.MAX_VALUE;
        boolean isKnown = false;
        for (int count = 0; !isKnown && to < limit && scanner.headerAt(to); count++) {
            if (count < 2) lowOffset = Math.max(lowOffset, scanner.baseOffset());
            highOffset = Math.min(lastOffset, scanner.baseOffset());
            lastOffset = scanner.baseOffset();
            isKnown = isIndexed.test(to);
            last = to;
            to += scanner.sizeBytes();
        }
        return new Run(from, Math.min(to, limit), lowOffset, highOffset, scanner.batchAt(last), isKnown);
    }
}
