package io.chronik.log;

import io.chronik.base.Invariant;
import io.chronik.log.checkpoint.CheckpointSchedule;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.cleaner.CompactionPolicy;
import io.chronik.log.cleaner.CompactionSwap;
import io.chronik.log.cleaner.SegmentCompaction;
import io.chronik.log.config.LogSettings;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.producer.ProducerStates;
import io.chronik.log.read.LogView;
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
final class CompactionDriver {
    private static final Logger LOG = LoggerFactory.getLogger(CompactionDriver.class);

    private final LogContext context;
    private final LogSegments segments;
    private final SyncProgress synced;
    private final CheckpointSchedule checkpoints;
    private final Runnable publish;
    private @Nullable SegmentCompaction running;
    private volatile boolean discarding;

    /// The log has been compacted below this offset.
    private long cleanEndOffset;

    /// `publish` makes the log's current segments visible to readers.
    CompactionDriver(
            LogContext context,
            LogSegments segments,
            SyncProgress synced,
            CheckpointSchedule checkpoints,
            Runnable publish,
            long cleanEndOffset) {
        this.context = context;
        this.segments = segments;
        this.synced = synced;
        this.checkpoints = checkpoints;
        this.publish = publish;
        this.cleanEndOffset = cleanEndOffset;
    }

    long cleanEndOffset() {
        return cleanEndOffset;
    }

    /// Whether a compaction has output files, whose names a repair uses too.
    boolean isBusy() {
        return running != null || discarding;
    }

    /// Prepares a compaction of the sealed, fsynced segments below `lastStableOffset`, if one is due.
    Optional<Compaction> prepare(
            LogSettings settings, long lastStableOffset, LogView log, ProducerStates producers, long nowMs) {
        CompactionPolicy policy = policy(settings, lastStableOffset, log, nowMs);
        List<Segment> due = due(policy);
        if (due.isEmpty()) return Optional.empty();
        running = new SegmentCompaction(context.files(), log, due, policy, producers.lastOffsets());
        return Optional.of(running);
    }

    CompactionPolicy policy(LogSettings settings, long lastStableOffset, LogView log, long nowMs) {
        return new CompactionPolicy(
                settings,
                Math.min(lastStableOffset, synced.endOffset()),
                Math.max(cleanEndOffset, log.startOffset()),
                nowMs);
    }

    /// The segments to compact now, if any.
    List<Segment> due(CompactionPolicy policy) {
        if (!policy.settings().compaction().enabled()
                || isBusy()
                || !context.damage().ranges().isEmpty()) return List.of();
        segments.rollWhenOld(policy.settings(), policy.nowMs());
        List<Segment> cleanable = policy.cleanable(segments.complete());
        return policy.isDue(cleanable) ? cleanable : List.of();
    }

    /// Applies a finished compaction and returns the bytes saved. Changes nothing if the compaction failed, its
    /// source segments have changed, or the log has failed. `epochs` are the log's leader epochs.
    long complete(Compaction done, boolean logIsIntact, LeaderEpochHistory epochs) throws IOException {
        Invariant.check(done == running, "not the compaction that was prepared");
        SegmentCompaction finished = (SegmentCompaction) done;
        running = null;
        Optional<CompactionSwap> swap = finished.result();
        if (swap.isEmpty() || !logIsIntact || !segments.beginWith(finished.sources())) {
            discarding = true;
            context.services().background().execute(() -> {
                finished.discard();
                discarding = false;
            });
            return 0;
        }
        return replace(finished.sources(), swap.get(), epochs);
    }

    private long replace(List<Segment> sources, CompactionSwap swap, LeaderEpochHistory epochs) throws IOException {
        synced.beforeSwap();
        checkpoints.beforeSwap();
        List<Path> old = segments.replace(sources, swap);
        cleanEndOffset = swap.cleanEndOffset();
        publish.run();
        // Writes a checkpoint with the new segments before it deletes the swap file.
        swap.finish(context.files(), Optional.empty(), Optional.of(epochs.before(swap.sourcesEndOffset())));
        checkpoints.onSwapped(swap.sourcesEndOffset());
        segments.deleteReplaced(sources, old);
        long saved = LogSegments.sizeOf(sources) - swap.sizeBytes();
        LOG.atInfo()
                .addKeyValue("partition", context.id())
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
