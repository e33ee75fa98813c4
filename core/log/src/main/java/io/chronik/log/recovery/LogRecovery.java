package io.chronik.log.recovery;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.checkpoint.ClosedLog;
import io.chronik.log.checkpoint.LogCheckpoint;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.checkpoint.OffsetCheckpoints.StoredEpochs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.producer.ProducerStates;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.HeaderReplay;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// Rebuilds a log from its files when it is opened. An instance is used once, on one thread, before the log has a
/// lane. The commit journal has already been replayed.
///
/// 1. [CheckpointedState] completes a committed compaction swap, deletes temporary files, and reads the
///    checkpoints.
/// 2. Segments that retention had already removed from the log are deleted.
/// 3. [SegmentRecovery] validates everything above the recovery point, and truncates a torn tail.
/// 4. Producer state and leader epochs are loaded from their checkpoints, and the later batch headers are replayed.
///
/// The segments are the source of truth. Checkpoints only save work, and whatever is missing or corrupt in them is
/// rebuilt. Afterwards everything below the end offset is durable, and is either readable or reported as damaged. A
/// crash during recovery is harmless, because every step can be repeated.
public final class LogRecovery {
    private final LogFiles files;
    private final LogSettings settings;
    private final boolean foundDurable;
    private final long nowMs;
    private final ProducerStates producers;
    private long missedEndOffset;

    /// The state of the recovered log. `producers` may lack the deleted batches below `missedEndOffset`.
    /// `unconfirmed` is the last batch, with the gap before it, if nothing confirms its base offset.
    public record Recovered(
            List<Segment> segments,
            boolean rolled,
            LogStart start,
            long endOffset,
            long recoveryPoint,
            CleanerState cleaner,
            LeaderEpochHistory epochs,
            ProducerStates producers,
            long missedEndOffset,
            Optional<DamagedRange> unconfirmed) {
        public Recovered {
            segments = List.copyOf(segments);
        }
    }

    /// `producers` is empty, and is filled by recovery. `foundDurable`: the whole file system was fsynced at this
    /// start.
    public LogRecovery(
            LogFiles files, LogSettings settings, ProducerStates producers, boolean foundDurable, long nowMs) {
        this.files = files;
        this.settings = settings;
        this.nowMs = nowMs;
        this.producers = producers;
        this.foundDurable = foundDurable;
    }

    /// `ofCleanStop` is what the last clean shutdown recorded about this log. The log was durable below
    /// `durableOffset`, whatever its own checkpoint says.
    public Recovered run(Optional<ClosedLog> ofCleanStop, long durableOffset) throws IOException {
        Optional<CheckpointedState> known = CheckpointedState.of(files, ofCleanStop);
        if (known.isPresent()) return recover(known.get(), durableOffset);
        files.damage().afterProducerReplay(0);
        return new Recovered(
                List.of(),
                false,
                LogStart.confirmed(0),
                0,
                0,
                CleanerState.NONE,
                LeaderEpochHistory.EMPTY,
                producers,
                0,
                Optional.empty());
    }

    private Recovered recover(CheckpointedState known, long durableOffset) throws IOException {
        List<Long> bases = known.segmentBases();
        LogStart start = known.start();
        long startOffset = start.offset();
        SegmentRecovery segments = new SegmentRecovery(files, settings, known, startOffset, foundDurable, nowMs);
        segments.run(dropBelow(startOffset, bases, known), durableOffset);
        long endOffset = segments.endOffset();
        LeaderEpochHistory epochs = replay(segments.segments(), startOffset, endOffset, known);
        if (known.forgetProducersUnlessOf(epochs)) {
            producers.clear();
            files.damage().beforeProducerReplay();
            epochs = replay(segments.segments(), startOffset, endOffset, known);
        }
        known.forgetFrom(endOffset);
        var _ = producers.snapshot(endOffset);
        return new Recovered(
                segments.segments(),
                segments.rolled(),
                start,
                endOffset,
                // The log's own checkpoint: state from the clean shutdown must be checkpointed again before
                // retention relies on it.
                known.writtenPoint(),
                known.cleaner(endOffset),
                epochs,
                producers,
                missedEndOffset,
                segments.unconfirmed());
    }

    /// Deletes the segments below the start offset, which a crash during retention can leave behind. Segments that
    /// are still needed to rebuild producer state stay until the next retention run.
    private List<Long> dropBelow(long startOffset, List<Long> bases, CheckpointedState known) throws IOException {
        if (bases.size() < 2) return bases;
        long needed = Math.max(
                known.producers().map(ProducerSnapshot::offset).orElse(0L),
                known.producersAtStart().map(ProducerSnapshot::offset).orElse(0L));
        int kept = 0;
        while (kept + 1 < bases.size() && bases.get(kept + 1) <= Math.min(startOffset, needed)) kept++;
        for (long base : bases.subList(0, kept)) {
            for (String suffix : PartitionDirectory.SEGMENT_SUFFIXES) {
                files.disk().delete(files.directory().file(base, suffix));
            }
        }
        return bases.subList(kept, bases.size());
    }

    /// Loads the leader epochs and producer state from their checkpoints, and replays the later batch headers.
    private LeaderEpochHistory replay(List<Segment> segments, long startOffset, long endOffset, CheckpointedState known)
            throws IOException {
        HeaderReplay log = new HeaderReplay(segments, files);
        ProducerSnapshot checkpointed = snapshot(known, endOffset).orElse(new ProducerSnapshot(0, List.of()));
        ProducerSnapshot snapshot = known.producersAtStart()
                .filter(stored -> stored.offset() > checkpointed.offset() && stored.offset() <= endOffset)
                .orElse(checkpointed);
        producers.rebuild().restore(snapshot, log, endOffset);
        if (!files.damage().ranges().isEmpty()) producers.rebuild().remember(snapshot);
        long producersFrom = snapshot.offset();
        Optional<LogCheckpoint> checkpoint = known.checkpoint();
        StoredEpochs stored = known.epochs().orElse(new StoredEpochs(LeaderEpochHistory.EMPTY, startOffset));
        long epochsFrom = Math.max(startOffset, stored.endOffset());
        files.unconfirmedEpochs().onRecovered(epochsFrom, endOffset, known.hasUnconfirmedEpochs());
        // An epoch that started at the end had no records then, and the later batches may be of an older epoch.
        Epochs epochs = new Epochs(stored.history().before(stored.endOffset()));
        long from = Math.min(producersFrom, epochsFrom);
        if (from < endOffset) {
            log.run(from, (buffer, at) -> {
                long lastOffset = BatchHeader.lastOffset(buffer, at);
                // A stored epoch has a checksum, and the one in a batch has none.
                if (lastOffset >= epochsFrom) epochs.onBatch(buffer, at);
                if (lastOffset >= producersFrom) producers.onAppended(buffer, at, nowMs);
            });
        }
        boolean isSnapshotComplete =
                checkpoint.isEmpty() || checkpoint.get().damage().isEmpty();
        files.damage().afterProducerReplay(isSnapshotComplete ? producersFrom : 0);
        if (producersFrom < log.firstOffset().orElse(endOffset))
            missedEndOffset = Math.min(startOffset, log.firstOffset().orElse(endOffset));
        missedEndOffset = Math.max(missedEndOffset, files.damage().forgottenEndOffset());
        return epochs.history.before(endOffset).from(startOffset);
    }

    private static Optional<ProducerSnapshot> snapshot(CheckpointedState known, long endOffset) throws IOException {
        Optional<LogCheckpoint> checkpoint = known.checkpoint();
        if (checkpoint.isPresent() && !checkpoint.get().producersKept()) {
            return Optional.of(new ProducerSnapshot(checkpoint.get().recoveryPoint(), List.of()));
        }
        return known.producers().filter(kept -> kept.offset() <= endOffset);
    }

    private static final class Epochs {
        private LeaderEpochHistory history;

        Epochs(LeaderEpochHistory history) {
            this.history = history;
        }

        void onBatch(ByteBuffer buffer, int at) {
            history = history.begin(BatchHeader.leaderEpoch(buffer, at), BatchHeader.baseOffset(buffer, at));
        }
    }
}
