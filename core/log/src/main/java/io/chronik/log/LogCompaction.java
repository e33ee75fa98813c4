package io.chronik.log;

import io.chronik.base.Invariant;
import io.chronik.log.checkpoint.LogCheckpoint;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.cleaner.CompactionPolicy;
import io.chronik.log.cleaner.CompactionSwap;
import io.chronik.log.cleaner.SegmentCompaction;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prepares and applies the compactions of one log, one at a time. Owned by the log's lane; only [Compaction#run]
/// is called on a background thread.
///
/// A compaction covers only sealed segments that are fsynced and below the last stable offset, so their records and
/// transaction outcomes are final. While it runs, retention or a truncation may still remove one of them.
/// [#complete] therefore checks that the sources are still the first segments of the log, and discards the result
/// otherwise. A damaged log is not compacted. [CompactionSwap] makes the replacement crash-safe.
public final class LogCompaction {
    private static final Logger LOG = LoggerFactory.getLogger(LogCompaction.class);

    private final SegmentedLog log;
    private @Nullable SegmentCompaction running;
    private volatile boolean discarding;

    /// The log has been compacted below this offset.
    private long cleanEndOffset;

    /// No tombstone below [#cleanEndOffset] expires earlier. If that is wrong, it stays for one more compaction.
    private long earliestHorizonMs = Long.MIN_VALUE;

    /// The last compaction could not remove all expired tombstones, so the next is due at once.
    private boolean hasExpiredLeft;

    LogCompaction(SegmentedLog log, long cleanEndOffset) {
        this.log = log;
        this.cleanEndOffset = cleanEndOffset;
    }

    long cleanEndOffset() {
        return cleanEndOffset;
    }

    /// Whether a compaction has output files.
    boolean isBusy() {
        return running != null || discarding;
    }

    /// The offset below which [#prepare] would compact at most, or 0 if no compaction is due.
    public long dueEndOffset(long highWatermark, long nowMs) {
        if (isSuspended()) return 0;
        List<Segment> due = due(policy(highWatermark, Long.MAX_VALUE, nowMs));
        return due.isEmpty() ? 0 : due.getLast().nextOffset();
    }

    /// Prepares a compaction to run on a background thread, if the topic is compacted and enough of it is dirty. It
    /// leaves the records from `keptOffset` on alone. Empty while another compaction is running.
    public Optional<Compaction> prepare(long highWatermark, long keptOffset, long nowMs) {
        if (isSuspended()) return Optional.empty();
        CompactionPolicy policy = policy(highWatermark, keptOffset, nowMs);
        List<Segment> due = due(policy);
        if (due.isEmpty()) return Optional.empty();
        int maxKeys = log.context.services().options().compactionKeys();
        running = new SegmentCompaction(
                log.context.files(), log.view(), due, policy, log.producers.lastOffsets(), maxKeys, earliestHorizonMs);
        return Optional.of(running);
    }

    /// In a tiered log, removing a tombstone would reveal older values.
    private boolean isSuspended() {
        return log.tiering().uploaded() != null || log.repair().isRunning();
    }

    private CompactionPolicy policy(long highWatermark, long keptOffset, long nowMs) {
        long limitOffset = Math.min(log.lastStableOffset(highWatermark).offset(), keptOffset);
        return new CompactionPolicy(
                log.settings(),
                Math.min(limitOffset, log.synced.endOffset()),
                Math.max(cleanEndOffset, log.view().startOffset()),
                nowMs);
    }

    /// The segments to compact now, if any.
    private List<Segment> due(CompactionPolicy policy) {
        if (!policy.settings().compaction().enabled()
                || isBusy()
                || !log.context.damage().ranges().isEmpty()) return List.of();
        log.segments.rollWhenOld(policy.settings(), policy.nowMs());
        List<Segment> cleanable = policy.cleanable(log.segments.complete());
        boolean goesOn =
                hasExpiredLeft && !cleanable.isEmpty() && cleanable.getLast().nextOffset() >= cleanEndOffset;
        return goesOn || policy.isDue(cleanable) ? cleanable : List.of();
    }

    /// Replaces the source segments with the output of `done`, which has run. Changes nothing if it or the log has
    /// failed, or if its sources have changed. Returns the bytes saved. Blocks for a few small writes.
    public long complete(Compaction done) {
        Invariant.check(done == running, "not the compaction that was prepared");
        SegmentCompaction finished = (SegmentCompaction) done;
        running = null;
        Optional<CompactionSwap> swap = finished.result();
        boolean isIntact = !log.isBroken() && !log.view().damaged();
        long savedBytes = 0;
        try {
            if (swap.isPresent() && isIntact && log.segments.beginWith(finished.sources())) {
                savedBytes = replace(finished.sources(), swap.get());
                earliestHorizonMs = finished.earliestHorizonMs();
                hasExpiredLeft = finished.hasLeftExpired();
            } else {
                discardLater(finished);
            }
        } catch (IOException e) {
            throw log.broken("compaction of " + log.id(), e);
        }
        if (!log.isBroken()) log.requestCheckpoint();
        return savedBytes;
    }

    private void discardLater(SegmentCompaction finished) {
        discarding = true;
        log.context.services().background().execute(() -> {
            finished.discard();
            discarding = false;
        });
    }

    private long replace(List<Segment> sources, CompactionSwap swap) throws IOException {
        Optional<LogCheckpoint> confirmation = log.confirmation();
        log.beforeSwap();
        List<Path> old = log.segments.replace(sources, swap);
        cleanEndOffset = swap.cleanEndOffset();
        log.publish();
        // Writes a checkpoint with the new segments before it deletes the swap file.
        long durableEnd = confirmation.isPresent() ? log.extent.end() : swap.sourcesEndOffset();
        swap.finish(
                log.context.files(),
                confirmation,
                Optional.of(log.extent.epochs().before(durableEnd)));
        log.checkpoints.onSwapped(swap.sourcesEndOffset());
        log.segments.deleteReplaced(sources, old);
        long saved = LogSegments.sizeOf(sources) - swap.sizeBytes();
        LOG.atInfo()
                .addKeyValue("partition", log.id())
                .addKeyValue("segments", sources.size())
                .addKeyValue("savedBytes", saved)
                .addKeyValue("cleanEndOffset", cleanEndOffset)
                .log("log compacted");
        return saved;
    }

    void onTruncated(long endOffset) {
        cleanEndOffset = Math.min(cleanEndOffset, endOffset);
    }

    /// The log is empty and starts at `offset`.
    void restartAt(long offset) {
        cleanEndOffset = offset;
    }
}
