package io.chronik.log.cleaner;

import io.chronik.base.Invariant;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.RecordCursor;
import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.BatchCursor;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.Segment.Metadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The background part of a compaction. The first pass reads the dirty segments and collects the newest offset of
/// each key, and also the keys of expired tombstones before them. The second pass copies the source segments, without
/// superseded records, into fewer and smaller files (`<base>.log.cleaned`) and fsyncs them.
///
/// Each batch passes the [CompactionCheck] before it is written. A violation ends the compaction without a result.
///
/// It reads only sealed segments and writes only new files, so it needs no locks, and neither a failure nor a crash
/// affects the log. Memory is bounded: if there are too many keys, the first pass stops early, the batches from
/// there on stay as they are, and the next compaction continues with them.
public final class SegmentCompaction implements Compaction {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentCompaction.class);
    private static final int LOAD_BYTES = 1 << 20;

    private final LogFiles files;
    private final LogView log;
    private final List<Segment> sources;
    private final LogSettings settings;
    private final CompactionPolicy policy;
    private final Map<Long, Long> lastOffsetOfProducer;
    private final CleanerState before;
    private final KeyOffsets newest;
    private final TransactionSweep transactions;
    private final List<Metadata> outputs = new ArrayList<>();
    private long cleanEndOffset;
    private boolean hasMappedDirty;
    private boolean hasLeftExpired;
    private boolean hasPurged;
    private BooleanSupplier isUrgent = () -> false;
    private volatile boolean hasStarted;

    /// Publishes the results from the background thread to the log's lane.
    private volatile @Nullable CleanerState after;

    private volatile Invariant.@Nullable Violation violation;

    /// Returns what replaces a batch.
    interface BatchFilter {
        ByteBuffer apply(ByteBuffer batch) throws IOException;
    }

    /// `sources` are the first segments of `log`. The batches that end at the offsets in `lastOffsetOfProducer` are
    /// kept even if they become empty.
    public SegmentCompaction(
            LogFiles files,
            LogView log,
            List<Segment> sources,
            CompactionPolicy policy,
            Map<Long, Long> lastOffsetOfProducer,
            int maxKeys,
            CleanerState before) {
        this.files = files;
        this.log = log;
        this.sources = List.copyOf(sources);
        this.settings = policy.settings();
        this.policy = policy;
        this.lastOffsetOfProducer = lastOffsetOfProducer;
        this.before = before;
        this.newest = new KeyOffsets(maxKeys);
        this.transactions = new TransactionSweep(log);
        this.cleanEndOffset = sources.getLast().nextOffset();
    }

    /// The segments that it replaces: after it has run, only those with mapped keys.
    public List<Segment> sources() {
        return sources.stream().filter(source -> !isLeftOut(source)).toList();
    }

    private boolean isLeftOut(Segment source) {
        return source.baseOffset() >= cleanEndOffset
                && cleanEndOffset < sources.getLast().nextOffset();
    }

    /// The swap that replaces the sources. Empty if the compaction failed or has not run, or if the log no longer has
    /// the state that it began with.
    public Optional<CompactionSwap> result(CleanerState now) {
        CleanerState next = after;
        if (next == null || !now.equals(before)) return Optional.empty();
        List<Long> bases = sources().stream().map(Segment::baseOffset).toList();
        return Optional.of(
                new CompactionSwap(bases, outputs, sources().getLast().nextOffset(), next));
    }

    /// The invariant that has ended this compaction.
    public Optional<Invariant.Violation> violation() {
        return Optional.ofNullable(violation);
    }

    /// The time at which it was prepared.
    public long preparedMs() {
        return policy.nowMs();
    }

    /// Whether there were more expired tombstones than one compaction can remove.
    public boolean hasLeftExpired() {
        return hasLeftExpired;
    }

    /// Whether it has removed a tombstone or a marker.
    public boolean hasPurged() {
        return hasPurged;
    }

    public boolean hasStarted() {
        return hasStarted;
    }

    @Override
    public long sourceBytes() {
        return sources.stream().mapToLong(Segment::sizeBytes).sum();
    }

    @Override
    public boolean isPartial() {
        return after != null && cleanEndOffset < sources.getLast().nextOffset();
    }

    @Override
    public void run(BooleanSupplier urgency) {
        hasStarted = true;
        isUrgent = urgency;
        runWith(UnaryOperator.identity());
    }

    /// Whatever `aroundFilter` makes of the filter's output is checked in the same way.
    void runWith(UnaryOperator<BatchFilter> aroundFilter) {
        try {
            collectKeys();
            long dedupedEndOffset = Math.max(before.level().dedupedEndOffset(), cleanEndOffset);
            var filter = new CompactionFilter(
                    newest, new TransactionSweep(log), lastOffsetOfProducer, policy, dedupedEndOffset);
            var check = new CompactionCheck(
                    newest, new TransactionSweep(log), lastOffsetOfProducer, policy, cleanEndOffset);
            BatchFilter batches = aroundFilter.apply(batch -> isMapped(batch) ? filter.apply(batch) : batch);
            for (List<Segment> group : groups()) copy(group, filter, batches, check);
            long purgedEndOffset = Math.max(before.level().purgedEndOffset(), filter.purgedEndOffset());
            CompactionLevel level = new CompactionLevel(purgedEndOffset, dedupedEndOffset);
            check.checkLevel(level);
            hasPurged = filter.purgedEndOffset() > 0;
            after = new CleanerState(Math.max(before.cleanEndOffset(), cleanEndOffset), level, filter.firstExpiry());
        } catch (Invariant.Violation e) {
            violation = e;
        } catch (IOException | RuntimeException e) {
            LOG.atWarn()
                    .addKeyValue("directory", files.directory().path())
                    .setCause(e)
                    .log("compaction failed");
        }
    }

    /// Deletes the output files of a compaction that will not be applied.
    public void discard() {
        try {
            for (Segment source : sources)
                files.disk().delete(CompactionSwap.cleaned(files.directory(), source.baseOffset()));
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("directory", files.directory().path())
                    .setCause(e)
                    .log("could not delete the output of a discarded compaction");
        }
    }

    private interface BatchVisitor {
        /// Returns false to stop.
        boolean visit(ByteBuffer batch) throws IOException;
    }

    private void collectKeys() throws IOException {
        boolean mayHaveExpiredTombstones =
                policy.nowMs() >= before.firstExpiry().horizonMs();
        for (Segment source : sources) {
            if (source.nextOffset() <= policy.firstDirtyOffset() && !mayHaveExpiredTombstones) continue;
            transactions.enter(source);
            if (!walk(source, this::collect)) return;
        }
    }

    private boolean collect(ByteBuffer batch) {
        if (BatchHeader.isControl(batch, 0)) {
            transactions.endsNothing(batch);
            return true;
        }
        if (transactions.isAborted(batch)) return true;
        int count = BatchHeader.recordCount(batch, 0);
        if (BatchHeader.lastOffset(batch, 0) < policy.firstDirtyOffset()) {
            if (!CompactionFilter.hasExpired(batch, policy)) return true;
            // They may take half of the map, so that the dirty part advances too.
            if (newest.isAtMostHalfFull()) map(batch, record -> !record.hasValue());
            else hasLeftExpired = true;
            return true;
        }
        if (hasMappedDirty && !newest.hasRoomFor(count)) {
            cleanEndOffset = BatchHeader.baseOffset(batch, 0);
            return false;
        }
        hasMappedDirty = true;
        map(batch, _ -> true);
        return true;
    }

    private void map(ByteBuffer batch, Predicate<RecordCursor> isWanted) {
        try (RecordCursor cursor = RecordCursor.over(batch, 0, Caps.NONE)) {
            for (int i = BatchHeader.recordCount(batch, 0); i > 0; i--) {
                cursor.next(newest::add);
                if (!cursor.hasKey()) continue;
                if (isWanted.test(cursor)) newest.put(BatchHeader.baseOffset(batch, 0) + cursor.offsetDelta());
                else newest.skip();
            }
        }
    }

    private boolean walk(Segment source, BatchVisitor visitor) throws IOException {
        try (BatchCursor cursor = files.cursor(source, log.epochs())) {
            long loaded = load(source, 0);
            while (cursor.next()) {
                while (loaded - LOAD_BYTES < cursor.nextPosition()) loaded = load(source, loaded);
                DamagedRange hole = cursor.hole();
                if (hole != null && (hole.toOffset() > log.startOffset() || hole.toOffset() == source.nextOffset()))
                    throw files.damage().failure(hole);
                if (hole == null && !visitor.visit(cursor.batch())) return false;
            }
            return true;
        }
    }

    /// Returns the position at which the next load begins.
    private long load(Segment source, long from) {
        if (files.pacer().isPacing() && !isUrgent.getAsBoolean())
            files.pacer().load(files.disk(), source.file().path(), from, from + LOAD_BYTES, source.sizeBytes());
        return from + LOAD_BYTES;
    }

    /// Merges adjacent small segments into one output.
    private List<List<Segment>> groups() {
        List<List<Segment>> groups = new ArrayList<>();
        int first = 0;
        int count = sources().size();
        while (first < count) {
            int end = first + 1;
            long size = sources.get(first).sizeBytes();
            while (end < count && fits(first, end, size))
                size += sources.get(end++).sizeBytes();
            groups.add(sources.subList(first, end));
            first = end;
        }
        return groups;
    }

    private boolean fits(int first, int next, long size) {
        return size + sources.get(next).sizeBytes() <= settings.segment().bytes()
                && sources.get(next).nextOffset() - sources.get(first).baseOffset() <= Integer.MAX_VALUE;
    }

    private void copy(List<Segment> group, CompactionFilter filter, BatchFilter batches, CompactionCheck check)
            throws IOException {
        long endOffset = group.getLast().nextOffset();
        filter.keepBatchEndingAt(endOffset - 1);
        try (SegmentOutput output = new SegmentOutput(files, group.getFirst().baseOffset(), group, settings)) {
            for (Segment source : group) {
                filter.enter(source);
                check.enter(source, endOffset);
                walk(source, batch -> {
                    ByteBuffer left = batches.apply(batch);
                    check.check(batch, left);
                    output.add(left);
                    output.yieldToCommits(isUrgent);
                    return true;
                });
            }
            outputs.add(output.finish());
        }
    }

    /// The older values of a key that was not mapped are still in the log, so its tombstone must not begin to expire.
    private boolean isMapped(ByteBuffer batch) {
        return BatchHeader.baseOffset(batch, 0) < cleanEndOffset;
    }
}
