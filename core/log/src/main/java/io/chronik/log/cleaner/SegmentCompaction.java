package io.chronik.log.cleaner;

import io.chronik.base.Invariant;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.Segment.Metadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The background part of a compaction. The [KeyScan] finds the replaced records. Then the source segments that change
/// or are merged are copied into new files (`<base>.log.cleaned`), which are fsynced.
///
/// Each batch passes the [CompactionCheck] before it is written. A violation ends the compaction without a result.
///
/// It reads only sealed segments and writes only new files, so it needs no locks, and neither a failure nor a crash
/// affects the log. Memory is bounded: if there are too many keys, the scan stops early, the batches from
/// there on stay as they are, and the next compaction continues with them.
public final class SegmentCompaction implements Compaction {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentCompaction.class);

    private final LogFiles files;
    private final LogView log;
    private final List<Segment> sources;
    private final LogSettings settings;
    private final CompactionPolicy policy;
    private final LogHistory history;
    private final CleanerState before;
    private final int maxKeys;
    private final List<Metadata> outputs = new ArrayList<>();
    private long cleanEndOffset;
    private boolean merges = true;
    private boolean hasLeftExpired;
    private boolean hasPurged;
    private BooleanSupplier isUrgent = () -> false;

    /// Publishes the results from the background thread to the log's lane.
    private volatile @Nullable CleanerState after;

    private volatile Invariant.@Nullable Violation violation;

    /// Returns what replaces a batch.
    interface BatchFilter {
        ByteBuffer apply(ByteBuffer batch) throws IOException;
    }

    /// `sources` are the first segments of `log`. The output keeps the headers that rebuild `history`.
    public SegmentCompaction(
            LogFiles files,
            LogView log,
            List<Segment> sources,
            CompactionPolicy policy,
            LogHistory history,
            int maxKeys,
            CleanerState before) {
        this.files = files;
        this.log = log;
        this.sources = List.copyOf(sources);
        this.settings = policy.settings();
        this.policy = policy;
        this.history = history;
        this.before = before;
        this.maxKeys = maxKeys;
        this.cleanEndOffset = sources.getLast().nextOffset();
    }

    /// The segments that it replaces: after it has run, only those with mapped keys, and none that retention has
    /// deleted. Called on the log's lane.
    public List<Segment> sources() {
        return mapped().stream().dropWhile(Segment::isDeleted).toList();
    }

    private List<Segment> mapped() {
        return sources.stream().filter(source -> !isLeftOut(source)).toList();
    }

    private boolean isLeftOut(Segment source) {
        return source.baseOffset() >= cleanEndOffset
                && cleanEndOffset < sources.getLast().nextOffset();
    }

    /// The swap that replaces the sources. Empty if the compaction failed or has not run, or if the log no longer has
    /// the state that it began with, or if retention has deleted all sources, or a part of those of one output.
    public Optional<CompactionSwap> result(CleanerState now) {
        CleanerState next = after;
        if (next == null || !now.equals(before)) return Optional.empty();
        List<Long> bases = sources().stream().map(Segment::baseOffset).toList();
        if (bases.isEmpty()) return Optional.empty();
        List<Metadata> left = outputs.stream()
                .dropWhile(output -> output.baseOffset() != bases.getFirst())
                .toList();
        if (left.isEmpty()) return Optional.empty();
        return Optional.of(new CompactionSwap(bases, left, sources().getLast().nextOffset(), next));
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

    /// Whether the log has deleted its first source.
    public boolean isOvertaken() {
        return sources.getFirst().isDeleted();
    }

    /// Gives each source its own output, so that retention cannot spoil the result. Call it before it runs.
    public void mergeNothing() {
        merges = false;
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
        isUrgent = urgency;
        runWith(UnaryOperator.identity());
    }

    /// Whatever `aroundFilter` makes of the filter's output is checked in the same way.
    void runWith(UnaryOperator<BatchFilter> aroundFilter) {
        try {
            SourceReader reader = new SourceReader(files, log, isUrgent);
            KeyScan keys = scan(reader);
            long dedupedEndOffset = Math.max(before.level().dedupedEndOffset(), cleanEndOffset);
            var keptHeaders = new KeptHeaders(history);
            var transactions = new TransactionSweep(log);
            var filter = new CompactionFilter(keys, transactions, keptHeaders, policy, dedupedEndOffset);
            var check = new CompactionCheck(keys, new TransactionSweep(log), keptHeaders, policy, cleanEndOffset);
            BatchFilter batches = aroundFilter.apply(batch -> isMapped(batch) ? filter.apply(batch) : batch);
            for (List<Segment> group :
                    SegmentGroups.of(mapped(), merges ? settings.segment().bytes() : 0))
                copy(reader, group, filter, batches, check);
            long purgedEndOffset = Math.max(before.level().purgedEndOffset(), filter.purgedEndOffset());
            long usedEndOffset = transactions.hasUnended() ? log.endOffset() : dedupedEndOffset;
            CompactionLevel level = new CompactionLevel(
                    purgedEndOffset, dedupedEndOffset, Math.max(before.level().usedEndOffset(), usedEndOffset));
            check.checkLevel(level);
            hasPurged = filter.purgedEndOffset() > 0;
            after = new CleanerState(
                    Math.max(before.cleanEndOffset(), cleanEndOffset),
                    level,
                    filter.firstExpiry(),
                    before.checkedEpoch());
        } catch (Invariant.Violation e) {
            violation = e;
        } catch (IOException | RuntimeException e) {
            LOG.atWarn()
                    .addKeyValue("directory", files.directory().path())
                    .setCause(e)
                    .log("compaction failed");
        }
    }

    /// Deletes the output files that no swap has taken or will take.
    public void discard() {
        try {
            for (Segment source : sources) CompactionSwap.deleteCleaned(files, source.baseOffset());
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("directory", files.directory().path())
                    .setCause(e)
                    .log("could not delete the output of a discarded compaction");
        }
    }

    private KeyScan scan(SourceReader reader) throws IOException {
        long offsets = sources.getLast().nextOffset() - sources.getFirst().baseOffset();
        KeyScan keys = new KeyScan(reader, sources, policy, KeyBudget.keys(maxKeys, offsets, KeyBudget::freeHeapBytes));
        keys.run(policy.nowMs() >= before.firstExpiry().horizonMs());
        cleanEndOffset = keys.endOffset();
        hasLeftExpired = keys.hasLeftExpired();
        return keys;
    }

    private void copy(
            SourceReader reader,
            List<Segment> group,
            CompactionFilter filter,
            BatchFilter batches,
            CompactionCheck check)
            throws IOException {
        long endOffset = group.getLast().nextOffset();
        filter.keepBatchEndingAt(endOffset - 1);
        Consumer<Segment> onEntered = source -> {
            filter.enter(source);
            check.enter(source, endOffset);
        };
        BatchFilter checked = batch -> {
            ByteBuffer left = batches.apply(batch);
            check.check(batch, left);
            return left;
        };
        outputs.add(new GroupRewrite(reader, group, onEntered, checked).run(settings));
    }

    /// The older values of a key that was not mapped are still in the log, so its tombstone must not begin to expire.
    private boolean isMapped(ByteBuffer batch) {
        return BatchHeader.baseOffset(batch, 0) < cleanEndOffset;
    }
}
