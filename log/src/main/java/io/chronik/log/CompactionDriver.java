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

/// The compactions of one log, one at a time, each of what has come since the one before. On the owner's lane, but for
/// the work itself.
final class CompactionDriver {
    private static final Logger LOG = LoggerFactory.getLogger(CompactionDriver.class);

    private final LogContext home;
    private final LogSegments segments;
    private final SyncProgress synced;
    private final CheckpointSchedule checkpoints;
    private final Runnable publish;
    private @Nullable SegmentCompaction running;

    /// Below it the log has been compacted.
    private long cleanEndOffset;

    /// `publish` shows the log's segments to its readers.
    CompactionDriver(
            LogContext home,
            LogSegments segments,
            SyncProgress synced,
            CheckpointSchedule checkpoints,
            Runnable publish,
            long cleanEndOffset) {
        this.home = home;
        this.segments = segments;
        this.synced = synced;
        this.checkpoints = checkpoints;
        this.publish = publish;
        this.cleanEndOffset = cleanEndOffset;
    }

    long cleanEndOffset() {
        return cleanEndOffset;
    }

    /// Of what is complete, synced and below `stableEnd`, when that is enough.
    Optional<Compaction> prepare(
            LogSettings settings, long stableEnd, LogView log, ProducerStates producers, long nowMs) {
        if (!settings.compaction().enabled() || running != null) return Optional.empty();
        if (!home.damage().ranges().isEmpty()) return Optional.empty();
        segments.rollWhenOld(settings, nowMs);
        CompactionPolicy rule = new CompactionPolicy(
                settings, Math.min(stableEnd, synced.endOffset()), Math.max(cleanEndOffset, log.startOffset()), nowMs);
        List<Segment> cleanable = rule.cleanable(segments.complete());
        if (!rule.isDue(cleanable)) return Optional.empty();
        running = new SegmentCompaction(home.files(), log, cleanable, rule, producers.lastOffsets());
        return Optional.of(running);
    }

    /// Returns the bytes saved. Nothing is replaced when the work failed, nor when its segments or the log are not what
    /// they were. `epochs` are the log's.
    long complete(Compaction done, boolean logIsIntact, LeaderEpochHistory epochs) throws IOException {
        Invariant.check(done == running, "not the compaction that was prepared");
        SegmentCompaction finished = (SegmentCompaction) done;
        running = null;
        Optional<CompactionSwap> swap = finished.result();
        if (swap.isEmpty() || !logIsIntact || !segments.beginWith(finished.sources())) {
            home.services().background().execute(finished::discard);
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
        // The checkpoint must know the new segments before the list of the swap goes.
        swap.finish(home.files(), Optional.empty(), Optional.of(epochs.before(swap.sourcesEndOffset())));
        checkpoints.onSwapped(swap.sourcesEndOffset());
        segments.deleteReplaced(sources, old);
        long saved = LogSegments.sizeOf(sources) - swap.sizeBytes();
        LOG.atInfo()
                .addKeyValue("partition", home.id())
                .addKeyValue("segments", sources.size())
                .addKeyValue("savedBytes", saved)
                .addKeyValue("cleanEndOffset", cleanEndOffset)
                .log("log compacted");
        return saved;
    }

    void onCut(long endOffset) {
        cleanEndOffset = Math.min(cleanEndOffset, endOffset);
    }

    /// The log is empty and begins at `offset`.
    void restartAt(long offset) {
        cleanEndOffset = offset;
    }
}
