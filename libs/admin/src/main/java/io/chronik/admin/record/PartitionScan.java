package io.chronik.admin.record;

import io.chronik.base.Cap;
import java.util.ArrayDeque;
import java.util.LongSummaryStatistics;
import org.jspecify.annotations.Nullable;

/// A search's progress through one partition, in steps that grow from a few records to a few megabytes. It keeps
/// only the matches of its last step.
final class PartitionScan {
    private static final int LEAST_BYTES = 16 << 10;
    private static final Cap MOST_BYTES = Cap.of("admin.scan.bytes", 1 << 20, 1);

    /// A backward step that reads more than this is abandoned for a shorter one.
    private static final int TOO_MANY_BYTES = 16 << 20;

    private static final int PROGRESS_BYTES = 16 << 10;

    /// The state that all scans of one search share.
    record Shared(ScanStats stats, FilterMatcher matcher, Search.Budget budget) {}

    private final PartitionSource log;
    private final Search.Query query;
    private final ScanStats stats;
    private final FilterMatcher matcher;
    private final Search.Budget budget;
    private final ArrayDeque<FoundRecord> matches = new ArrayDeque<>();

    /// `[from, end)` is the range that has not been scanned yet.
    private long from;

    private long end;
    private long reachedMs;
    private int mostMatches;
    private long stepOffsets;
    private int readBytes = LEAST_BYTES;
    private long unreportedBytes;
    private boolean isLate;

    /// `share` is the number of matches that this partition is expected to contribute.
    PartitionScan(Search.OffsetRange range, Search.Query query, int share, Shared shared) {
        this.log = range.log();
        this.from = range.from();
        this.end = range.end();
        this.query = query;
        this.stats = shared.stats();
        this.matcher = shared.matcher();
        this.budget = shared.budget();
        this.mostMatches = share;
        this.stepOffsets = share;
        this.reachedMs = query.backwards() ? Long.MAX_VALUE : Long.MIN_VALUE;
    }

    int partition() {
        return log.partition();
    }

    /// The timestamp of the next match, or of the last record that was scanned.
    long timeMs() {
        return matches.isEmpty() ? reachedMs : matches.getFirst().timestamp();
    }

    @Nullable
    FoundRecord take() {
        return matches.pollFirst();
    }

    /// Where the next page continues, so that it finds the matches that were not taken.
    long position() {
        if (matches.isEmpty()) return query.backwards() ? end : from;
        return matches.getFirst().offset() + (query.backwards() ? 1 : 0);
    }

    long offsetsLeft() {
        return Math.max(0, query.backwards() ? position() - from : end - position());
    }

    /// Scans further. Call this only when all matches have been taken and offsets are left.
    void step() {
        long recordsBefore = stats.records;
        long bytesBefore = stats.bytes;
        int tooLargeBefore = stats.tooLarge;
        try {
            tryStep();
        } catch (LargeDataException e) {
            stats.records = recordsBefore;
            stats.bytes = bytesBefore;
            stats.tooLarge = tooLargeBefore;
            matches.clear();
            budget.awaitLargeData(stats.matchBytes);
            tryStep();
        }
        if (matches.size() == mostMatches) mostMatches = Math.min(query.limit(), 2 * mostMatches);
    }

    private void tryStep() {
        if (!query.backwards()) stepForward();
        else {
            for (int tooLarge = stats.tooLarge; !stepBack(); stats.tooLarge = tooLarge)
                stepOffsets = Math.max(1, stepOffsets / 8);
        }
    }

    private void stepForward() {
        ChunkReader batches = read(from);
        from = batches.show(from, end, record -> {
            reachedMs = record.timestamp();
            if (isMatch(record, batches, 0)) matches.addLast(found(record));
            return matches.size() < mostMatches && !isLate;
        });
    }

    /// A log can only be read forwards, so this reads the last offsets of the range and keeps their last matches.
    /// Returns false if the step was abandoned.
    private boolean stepBack() {
        long begin = Math.max(from, end - stepOffsets);
        long bytesBefore = stats.bytes;
        LongSummaryStatistics times = new LongSummaryStatistics();
        ArrayDeque<RecordView> last = new ArrayDeque<>();
        for (long at = begin; at < end; ) {
            if (stats.bytes - bytesBefore > TOO_MANY_BYTES) return false;
            ChunkReader batches = read(at);
            at = batches.show(at, end, record -> {
                times.accept(record.timestamp());
                if (isMatch(record, batches, last.isEmpty() ? 0 : stats.bytes - bytesBefore)) last.addFirst(record);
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
                * Math.clamp(TOO_MANY_BYTES / 2 / Math.max(1, stats.bytes - bytesBefore), 1, last.isEmpty() ? 8 : 2);
        end = reached;
        reachedMs = isFull ? last.getLast().timestamp() : Math.min(reachedMs, times.getMin());
        return true;
    }

    /// `pinnedBytes` are the batches of this step that its matches still refer to.
    private boolean isMatch(RecordView record, ChunkReader batches, long pinnedBytes) {
        RecordView readable =
                query.filter().text().isEmpty() ? record : query.decoding().readable(record);
        unreportedBytes += Math.max(record.sizeBytes(), readable.sizeBytes());
        if (unreportedBytes >= PROGRESS_BYTES) {
            unreportedBytes = 0;
            LargeDataException.check(pinnedBytes, budget);
            isLate = !budget.onProgress(stats.matchBytes + Math.max(pinnedBytes, batches.heldBytes()));
        }
        return matcher.matches(readable);
    }

    private ChunkReader read(long offset) {
        PartitionSource.Chunk chunk = log.read(offset, readBytes);
        LargeDataException.check(chunk.batches().sizeInBytes(), budget);
        readBytes = MOST_BYTES.limit(2L * readBytes);
        return new ChunkReader(chunk, stats, budget);
    }

    private FoundRecord found(RecordView record) {
        FoundRecord found = FoundRecord.of(log.partition(), record, query.shownBytes(), query.decoding());
        stats.matchBytes += found.heapBytes();
        return found;
    }
}
