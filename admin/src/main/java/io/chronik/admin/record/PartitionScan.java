package io.chronik.admin.record;

import java.util.ArrayDeque;
import java.util.LongSummaryStatistics;
import org.jspecify.annotations.Nullable;

/// The way of a search through one partition, in steps that grow from a few records to some megabytes. It holds the
/// matches of its last step, and nothing else.
final class PartitionScan {
    private static final int LEAST_BYTES = 16 << 10;
    private static final int MOST_BYTES = 1 << 20;

    /// A step backwards that has read more is given up for a shorter one.
    private static final int TOO_MANY_BYTES = 16 << 20;

    private static final int PROGRESS_BYTES = 16 << 10;

    /// What the walks of one search have in common.
    record Shared(ScanStats effort, FilterMatcher matcher, Search.Budget budget) {}

    private final PartitionSource log;
    private final Search.Query terms;
    private final ScanStats effort;
    private final FilterMatcher matcher;
    private final Search.Budget budget;
    private final ArrayDeque<FoundRecord> matches = new ArrayDeque<>();

    /// `[from, end)` has not been looked at.
    private long from;

    private long end;
    private long reachedMs;
    private int mostMatches;
    private long stepOffsets;
    private int readBytes = LEAST_BYTES;
    private long unreportedBytes;
    private boolean isLate;

    /// `share`: how many matches it is expected to give.
    PartitionScan(Search.OffsetRange stretch, Search.Query terms, int share, Shared shared) {
        this.log = stretch.log();
        this.from = stretch.from();
        this.end = stretch.end();
        this.terms = terms;
        this.effort = shared.effort();
        this.matcher = shared.matcher();
        this.budget = shared.budget();
        this.mostMatches = share;
        this.stepOffsets = share;
        this.reachedMs = terms.backwards() ? Long.MAX_VALUE : Long.MIN_VALUE;
    }

    int partition() {
        return log.partition();
    }

    /// That of its next match, or of the last record that it has looked at.
    long timeMs() {
        return matches.isEmpty() ? reachedMs : matches.getFirst().timestamp();
    }

    @Nullable
    FoundRecord take() {
        return matches.pollFirst();
    }

    /// Where a later search goes on, so that it finds what was not taken.
    long position() {
        if (matches.isEmpty()) return terms.backwards() ? end : from;
        return matches.getFirst().offset() + (terms.backwards() ? 1 : 0);
    }

    long offsetsLeft() {
        return Math.max(0, terms.backwards() ? position() - from : end - position());
    }

    /// When all matches are taken, and offsets are left.
    void step() {
        long recordsBefore = effort.records;
        long bytesBefore = effort.bytes;
        try {
            tryStep();
        } catch (LargeDataException e) {
            effort.records = recordsBefore;
            effort.bytes = bytesBefore;
            matches.clear();
            budget.awaitLargeData(effort.matchBytes);
            tryStep();
        }
        if (matches.size() == mostMatches) mostMatches = Math.min(terms.limit(), 2 * mostMatches);
    }

    private void tryStep() {
        if (!terms.backwards()) stepOn();
        else while (!stepBack()) stepOffsets = Math.max(1, stepOffsets / 8);
    }

    private void stepOn() {
        ChunkReader batches = read(from);
        from = batches.show(from, end, record -> {
            reachedMs = record.timestamp();
            if (isMatch(record, batches, 0)) matches.addLast(found(record));
            return matches.size() < mostMatches && !isLate;
        });
    }

    /// A log is read forwards only: this reads its last offsets so, and keeps their last matches.
    private boolean stepBack() {
        long begin = Math.max(from, end - stepOffsets);
        long bytesBefore = effort.bytes;
        LongSummaryStatistics times = new LongSummaryStatistics();
        ArrayDeque<RecordView> last = new ArrayDeque<>();
        for (long at = begin; at < end; ) {
            if (effort.bytes - bytesBefore > TOO_MANY_BYTES) return false;
            ChunkReader batches = read(at);
            at = batches.show(at, end, record -> {
                times.accept(record.timestamp());
                if (isMatch(record, batches, last.isEmpty() ? 0 : effort.bytes - bytesBefore)) last.addFirst(record);
                if (last.size() > mostMatches) last.removeLast();
                return !isLate;
            });
            if (isLate && end - begin > 1) {
                stepOffsets = 1;
                return false;
            }
        }
        last.forEach(record -> matches.addLast(found(record)));
        boolean isFull = last.size() == mostMatches;
        long reached = isFull ? last.getLast().offset() : begin;
        stepOffsets = (end - reached)
                * Math.clamp(TOO_MANY_BYTES / 2 / Math.max(1, effort.bytes - bytesBefore), 1, last.isEmpty() ? 8 : 2);
        end = reached;
        reachedMs = isFull ? last.getLast().timestamp() : Math.min(reachedMs, times.getMin());
        return true;
    }

    /// `pinnedBytes` are the batches of this step that its matches still refer to.
    private boolean isMatch(RecordView record, ChunkReader batches, long pinnedBytes) {
        unreportedBytes += record.sizeBytes();
        if (unreportedBytes >= PROGRESS_BYTES) {
            unreportedBytes = 0;
            LargeDataException.check(pinnedBytes, budget);
            isLate = !budget.onProgress(effort.matchBytes + Math.max(pinnedBytes, batches.heldBytes()));
        }
        return matcher.matches(record);
    }

    private ChunkReader read(long offset) {
        PartitionSource.Chunk piece = log.read(offset, readBytes);
        LargeDataException.check(piece.batches().sizeInBytes(), budget);
        readBytes = Math.min(MOST_BYTES, 2 * readBytes);
        return new ChunkReader(piece, effort, budget);
    }

    private FoundRecord found(RecordView record) {
        FoundRecord found = FoundRecord.of(log.partition(), record, terms.shownBytes());
        effort.matchBytes += found.heapBytes();
        return found;
    }
}
