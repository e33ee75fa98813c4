package io.chronik.log.segment;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The ranges of one log that are known to be damaged. Recovery and reads report them from any thread. A range is
/// remembered until it is repaired or its offsets leave the log.
public final class DamagedRanges {
    private static final Logger LOG = LoggerFactory.getLogger(DamagedRanges.class);

    private final TopicIdPartition id;
    private final boolean isLogged;
    private volatile List<DamagedRange> ranges = List.of();

    /// The ranges for which the last repair found no intact copy.
    private volatile List<DamagedRange> withoutCopy = List.of();

    /// Null if nothing repairs this log.
    private volatile @Nullable Runnable repairer;

    private final AtomicBoolean checkpointsDue = new AtomicBoolean();
    private final AtomicInteger rewriteCount = new AtomicInteger();
    private long startOffset;

    /// The end of the missed ranges that are below the start offset, and so are never repaired.
    private long forgottenEndOffset;

    /// The ranges that were unseen when the producer state was built. Null while it is being built. A range that
    /// becomes unseen later is missing only from the indexes.
    private @Nullable List<DamagedRange> missed;

    /// @param isLogged false if the files may be deleted or renamed meanwhile, which looks like damage
    public DamagedRanges(TopicIdPartition id, boolean isLogged) {
        this.id = id;
        this.isLogged = isLogged;
    }

    /// Sorted by offset.
    public List<DamagedRange> ranges() {
        return ranges;
    }

    /// `listener` runs on any thread when there is something to repair. It must not block or use the log.
    public void repairWith(Runnable listener) {
        repairer = listener;
        if (!ranges.isEmpty()) listener.run();
    }

    /// Reports damage in `segment`, unless it is outdated. The log marks a segment before it changes its file, and
    /// clears its damage afterwards, so a stale report is either ignored or cleared.
    public synchronized void report(DamagedRange range, Segment segment) {
        if (!segment.isOutdated()) report(range);
    }

    public synchronized void report(DamagedRange range) {
        if (isForgotten(range)) return;
        List<DamagedRange> touched = ranges.stream().filter(range::touches).toList();
        DamagedRange merged = touched.stream().reduce(range, DamagedRange::union);
        if (ranges.contains(merged)) return;
        replace(touched::contains, List.of(merged));
        if (isLogged && !touched.contains(merged.withUnseen(false))) log(merged);
        wakeRepairer();
    }

    private void log(DamagedRange range) {
        LOG.atError()
                .addKeyValue("partition", id)
                .addKeyValue("fromOffset", range.fromOffset())
                .addKeyValue("toOffset", range.toOffset())
                .addKeyValue("segment", range.segmentBaseOffset())
                .addKeyValue("fromPosition", range.fromPosition())
                .addKeyValue("toPosition", range.toPosition())
                .log("log is damaged: the intact records are still served, and nothing is truncated");
    }

    private void wakeRepairer() {
        Runnable listener = repairer;
        if (listener != null) listener.run();
    }

    private void replace(Predicate<DamagedRange> removed, List<DamagedRange> added) {
        ranges = Stream.concat(ranges.stream().filter(removed.negate()), added.stream())
                .sorted(Comparator.comparingLong(DamagedRange::fromOffset))
                .toList();
    }

    /// A segment was rewritten, and now has the damage `left`.
    public synchronized void onRewritten(long segmentBaseOffset, List<DamagedRange> left) {
        rewriteCount.incrementAndGet();
        replace(range -> range.segmentBaseOffset() == segmentBaseOffset, left);
        forgetBelow(startOffset);
    }

    /// A view with an older count has the indexes and the last stable offset from before a repair.
    public int rewriteCount() {
        return rewriteCount.get();
    }

    /// Replaces the list of ranges that have no intact copy.
    public void onNoIntactCopy(List<DamagedRange> lost) {
        withoutCopy = List.copyOf(lost);
    }

    public boolean awaitsRepair(DamagedRange range) {
        return repairer != null && !withoutCopy.contains(range);
    }

    /// Asks for a check of the checkpoint files, which only the log's lane can do.
    public void requestCheckpointCheck() {
        checkpointsDue.set(true);
        wakeRepairer();
    }

    public boolean takeCheckpointCheck() {
        return checkpointsDue.getAndSet(false);
    }

    public synchronized void forgetBelow(long newStartOffset) {
        startOffset = newStartOffset;
        replace(this::isForgotten, List.of());
    }

    private boolean isForgotten(DamagedRange range) {
        if (range.toOffset() > startOffset) return false;
        if (isMissed(range)) forgottenEndOffset = Math.max(forgottenEndOffset, range.toOffset());
        return true;
    }

    public synchronized long forgottenEndOffset() {
        return forgottenEndOffset;
    }

    /// Whether the producer state may have been built without the right batches of `range`.
    public synchronized boolean isMissed(DamagedRange range) {
        return range.unseen()
                && (missed == null
                        || range.cause() == DamagedRange.Cause.OUTVOTED
                        || missed.stream().anyMatch(range::overlaps));
    }

    public synchronized void beforeProducerReplay() {
        missed = null;
    }

    /// The producer state was built from a snapshot that has everything below `knownOffset`, and the later batches.
    public synchronized void afterProducerReplay(long knownOffset) {
        missed = ranges.stream().filter(DamagedRange::unseen).toList();
        if (forgottenEndOffset <= knownOffset) forgottenEndOffset = 0;
    }

    /// The end of the missed ranges that were dropped unrepaired since the last call, or 0.
    public synchronized long takeForgottenEndOffset() {
        long taken = forgottenEndOffset;
        forgottenEndOffset = 0;
        return taken;
    }

    public synchronized void forgetFrom(long endOffset) {

        ranges = ranges.stream()
                .filter(range -> range.fromOffset() < endOffset)
                .map(range -> range.below(endOffset))
                .toList();
        forgetBelow(Math.min(startOffset, endOffset));
    }

    public void check(long offset) {
        for (DamagedRange range : ranges) if (range.contains(offset)) throw failure(range);
    }

    public LogDamaged failure(DamagedRange range) {
        return new LogDamaged(
                id + ": offsets [" + range.fromOffset() + ", " + range.toOffset() + ") are damaged",
                awaitsRepair(range));
    }

    public List<DamagedRange> of(Segment segment) {
        List<DamagedRange> all = ranges;
        return all.isEmpty()
                ? all
                : all.stream()
                        .filter(range -> range.segmentBaseOffset() == segment.baseOffset())
                        .toList();
    }
}
