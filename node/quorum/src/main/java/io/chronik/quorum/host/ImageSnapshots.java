package io.chronik.quorum.host;

import io.chronik.base.Cap;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command.RaftEpoch;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.quorum.AppliedImage;
import io.chronik.quorum.directory.RaftEntry;
import io.chronik.quorum.raft.ChronikRaftLog;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.snapshot.SnapshotReader;
import org.apache.kafka.snapshot.SnapshotWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Periodically writes a snapshot of the image on the background thread, and then deletes the log that it replaces.
/// Owned by the Raft thread, except for `written`.
final class ImageSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(ImageSnapshots.class);
    private static final Cap BYTES_PER_APPEND = Cap.of("quorum.snapshot-append-bytes", 1 << 20, 64);

    private final KafkaRaftClient<RaftEntry> client;
    private final ChronikRaftLog log;
    private final CommittedEpochs epochs;
    private final Runnable keepDamaged;
    private final Scheduler background;
    private final SnapshotSchedule schedule;

    private long lastSnapshotIndex = -1;
    private int lastEpoch;
    private long lastTimestamp;
    private boolean writing;
    private volatile boolean written;

    ImageSnapshots(
            KafkaRaftClient<RaftEntry> client,
            ChronikRaftLog log,
            CommittedEpochs epochs,
            Scheduler background,
            SnapshotSchedule schedule,
            Runnable keepDamaged) {
        this.keepDamaged = keepDamaged;
        this.client = client;
        this.log = log;
        this.epochs = epochs;
        this.background = background;
        this.schedule = schedule;
    }

    void onApplied(Batch<RaftEntry> batch) {
        lastEpoch = batch.epoch();
        lastTimestamp = batch.appendTimestamp();
    }

    void onLoaded(SnapshotReader<RaftEntry> snapshot) {
        lastSnapshotIndex = snapshot.lastContainedLogOffset();
        lastEpoch = snapshot.lastContainedLogEpoch();
        lastTimestamp = snapshot.lastContainedLogTimestamp();
    }

    /// Between two polls the image is at a batch boundary, which the library requires for a snapshot.
    void afterPoll(AppliedImage applied) {
        if (written) {
            written = false;
            writing = false;
            log.maybeClean();
        }
        ClusterImage image = applied.current();
        if (log.isDamaged() && !writing) replaceDamagedLog(image);
        if (writing || !schedule.due(lastSnapshotIndex, image.appliedIndex())) return;
        writing = true;
        lastSnapshotIndex = image.appliedIndex();
        OffsetAndEpoch id = new OffsetAndEpoch(image.appliedIndex() + 1, lastEpoch);
        long timestamp = lastTimestamp;
        List<RaftEpoch> history = epochs.trimFor(image);
        var _ = background.scheduleOnce("write-metadata-snapshot", () -> write(id, timestamp, history, image));
    }

    /// Once every entry is applied, the image holds all that the files should. This runs on the Raft thread, so that
    /// nothing is appended meanwhile.
    private void replaceDamagedLog(ClusterImage image) {
        OffsetAndEpoch id = new OffsetAndEpoch(image.appliedIndex() + 1, lastEpoch);
        if (id.offset() == 0 || id.offset() != log.endOffset().offset()) return;
        keepDamaged.run();
        write(client.createSnapshot(id, lastTimestamp).orElseThrow(), epochs.trimFor(image), image);
        log.replaceWith(id);
        lastSnapshotIndex = image.appliedIndex();
    }

    private void write(OffsetAndEpoch id, long timestamp, List<RaftEpoch> history, ClusterImage image) {
        try {
            client.createSnapshot(id, timestamp).ifPresent(writer -> write(writer, history, image));
        } catch (RuntimeException e) {
            // The log still has everything, so only the next start is slower. The next snapshot will try again.
            LOG.atWarn()
                    .setCause(e)
                    .addKeyValue("index", image.appliedIndex())
                    .log("failed to write a metadata snapshot; will retry");
        } finally {
            written = true;
        }
    }

    private static void write(SnapshotWriter<RaftEntry> writer, List<RaftEpoch> history, ClusterImage image) {
        try (writer) {
            Gathered gathered = new Gathered(writer);
            history.forEach(span -> gathered.add(RaftEntry.of(span)));
            ImageSnapshot.write(image, command -> gathered.add(RaftEntry.of(command)));
            gathered.flush();
            long sizeBytes = writer.freeze();
            LOG.atInfo()
                    .addKeyValue("index", image.appliedIndex())
                    .addKeyValue("sizeBytes", sizeBytes)
                    .log("metadata snapshot written");
        }
    }

    /// Collects entries and appends them to the snapshot in batches of about 1 MiB.
    private static final class Gathered {
        private final SnapshotWriter<RaftEntry> writer;
        private final List<RaftEntry> entries = new ArrayList<>();
        private int sizeBytes;

        Gathered(SnapshotWriter<RaftEntry> writer) {
            this.writer = writer;
        }

        void add(RaftEntry entry) {
            entries.add(entry);
            sizeBytes += entry.sizeBytes();
            if (BYTES_PER_APPEND.isReachedBy(sizeBytes)) flush();
        }

        void flush() {
            if (!entries.isEmpty()) writer.append(List.copyOf(entries));
            entries.clear();
            sizeBytes = 0;
        }
    }
}
