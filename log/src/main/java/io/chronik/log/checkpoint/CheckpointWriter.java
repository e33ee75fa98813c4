package io.chronik.log.checkpoint;

import io.chronik.log.disk.CheckpointFile.Sync;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.producer.ProducerEntry;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.SegmentIndex;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes what lets recovery begin late and know much: indexes, producer states, epochs, the recovery point. All of
/// it can be rebuilt, so a failure is logged and forgotten. Images are taken on the owner's lane and written on any
/// thread, the newest wins; an image from before a truncation is never written after it.
public final class CheckpointWriter {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointWriter.class);

    private final LogFiles files;
    private final ClosedLogs closedLogs;
    private final Executor background;
    private long validGeneration;
    private long writtenPoint = -1;

    public CheckpointWriter(LogFiles files, ClosedLogs closedLogs, Executor background) {
        this.files = files;
        this.closedLogs = closedLogs;
        this.background = background;
    }

    /// A log at one moment: everything below the checkpoint's recovery point, nothing above. `growing` is the index of
    /// the last segment, unless that is complete; the segment's facts tell how much of it belongs to the image.
    public record Image(
            LogCheckpoint checkpoint,
            Optional<SegmentIndex> growing,
            Optional<ProducerSnapshot> producers,
            LeaderEpochHistory epochs) {
        /// Of a log that ends at the offset of `producers`.
        public static Image of(
                ProducerSnapshot producers,
                List<Segment> segments,
                List<DamagedRange> damage,
                LeaderEpochHistory epochs) {
            boolean keepsProducers = !producers.entries().isEmpty();
            List<Segment.Metadata> facts = segments.stream().map(Segment::facts).toList();
            return new Image(
                    new LogCheckpoint(producers.offset(), keepsProducers, facts, damage),
                    segments.isEmpty()
                            ? Optional.empty()
                            : Optional.ofNullable(segments.getLast().index()),
                    keepsProducers ? Optional.of(producers) : Optional.empty(),
                    epochs);
        }
    }

    /// `generation` is the one in which the image was taken.
    void writeLater(long generation, Image image) {
        background.execute(() -> writeNow(generation, image));
    }

    private synchronized void writeNow(long generation, Image image) {
        if (generation >= validGeneration) write(image, Sync.BEFORE_RENAME);
    }

    /// The log is closed as `image` has it: kept with the others', or in files of its own.
    synchronized void onClosed(Image image) {
        PartitionDirectory directory = files.directory();
        if (image.checkpoint.recoveryPoint() < writtenPoint || !directory.isCreated()) return;
        if (!closedLogs.add(directory.topicId(), directory.partition(), closed(image))) {
            write(image, Sync.LATER);
            return;
        }
        try {
            writeGrowingIndex(image);
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("directory", directory.path()).setCause(e).log("index not written");
        }
    }

    private static ClosedLog closed(Image image) {
        List<ProducerEntry> producers =
                image.producers.map(ProducerSnapshot::entries).orElse(List.of());
        return new ClosedLog(image.checkpoint, image.epochs, producers);
    }

    private void write(Image image, Sync sync) {
        if (image.checkpoint.recoveryPoint() < writtenPoint) return;
        try {
            if (files.directory().isCreated()) writeFiles(image, sync);
            writtenPoint = image.checkpoint.recoveryPoint();
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("directory", files.directory().path())
                    .setCause(e)
                    .log("checkpoint not written");
        }
    }

    private void writeFiles(Image image, Sync sync) throws IOException {
        writeGrowingIndex(image);
        if (image.producers.isPresent()) image.producers.get().write(files.disk(), files.directory(), sync);
        OffsetCheckpoints.of(files).writeEpochs(image.epochs, sync);
        image.checkpoint.write(files.disk(), files.directory(), sync);
    }

    private void writeGrowingIndex(Image image) throws IOException {
        if (image.growing.isEmpty()) return;
        Segment.Metadata last = image.checkpoint.segments().getLast();
        files.indexes().files().write(last.baseOffset(), image.growing.get(), last.index());
    }

    /// Before a truncation: what was written about offsets that will be cut must not be believed after a crash.
    /// Durable when this returns. Only images of `generation` and later are written from now on.
    synchronized void invalidate(long generation) throws IOException {
        validGeneration = generation;
        writtenPoint = -1;
        closedLogs.forget();
        for (String name : List.of(
                LogCheckpoint.FILE,
                LogCheckpoint.UNSYNCED_FILE,
                ProducerSnapshot.FILE,
                OffsetCheckpoints.LEADER_EPOCHS)) {
            files.disk().delete(files.directory().file(name));
        }
        files.directory().sync();
    }

    /// Before segments are replaced: only images of `generation` and later are written from now on, also when their
    /// recovery point is lower.
    synchronized void restart(long generation) throws IOException {
        closedLogs.forget();
        validGeneration = generation;
        writtenPoint = -1;
    }

    /// The log is gone: nothing is written any more.
    synchronized void stop() {
        validGeneration = Long.MAX_VALUE;
    }
}
