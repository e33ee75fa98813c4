package io.chronik.quorum.directory;

import io.chronik.host.config.HostPort;
import io.chronik.log.LogThreads;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.disk.OverlayDisk;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.raft.ChronikRaftLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.raft.DynamicVoter;
import org.apache.kafka.raft.DynamicVoters;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
/// All that the metadata log of a stopped node says, including the entries that it does not know to be committed.
///
/// @param epoch the Raft epoch of the last entry
/// @param listener the name of the listener between nodes
/// @param modifiedMs when the log was last written, by the file system's clock

public record StoredMetadata(
        ClusterImage image, int epoch, List<BootstrapNode> voters, String listener, long modifiedMs) {

    public StoredMetadata {
        voters = List.copyOf(voters);
    }

    /// Reads the log in `directory`, and changes nothing there.
    public static StoredMetadata read(Path directory) throws IOException {
        RaftSettings.Sizes sizes = RaftSettings.Sizes.DEFAULT;
        RaftLog log = ChronikRaftLog.open(
                new OverlayDisk(new FileDisk()),
                directory,
                sizes.segmentBytes(),
                sizes.retentionBytes(),
                LogThreads.ofPlatform());
        try {
            ImageDelta.Builder image = new ImageDelta.Builder(ClusterImage.EMPTY);
            RecoveredLog.forEachCommand(log, image::apply);
            VotersRecord record = RecoveredLog.voterSet(log).toVotersRecord((short) 0);
            List<BootstrapNode> voters = new ArrayList<>();
            String listener = "";
            for (VotersRecord.Voter voter : record.voters()) {
                VotersRecord.Endpoint endpoint = voter.endpoints().iterator().next();
                voters.add(new BootstrapNode(
                        voter.voterId(), voter.voterDirectoryId(), new HostPort(endpoint.host(), endpoint.port())));
                listener = endpoint.name();
            }
            voters.sort(Comparator.comparingInt(BootstrapNode::id));
            return new StoredMetadata(
                    image.at(log.endOffset().offset() - 1).after(),
                    log.lastFetchedEpoch(),
                    voters,
                    listener,
                    modifiedMs(directory));
        } finally {
            log.close();
        }
    }

    private static long modifiedMs(Path directory) throws IOException {
        Disk disk = new FileDisk();
        long newestMs = 0;
        for (String name : disk.list(directory)) {
            if (name.endsWith(".log") || name.endsWith(Snapshots.SUFFIX))
                newestMs = Math.max(newestMs, disk.modifiedMs(directory.resolve(name)));
        }
        return newestMs;
    }

    /// Writes a metadata log that consists of one snapshot into the empty `directory`, durably.
    public void write(Path directory) throws IOException {
        List<DynamicVoter> quorum = voters.stream()
                .map(voter -> new DynamicVoter(
                        voter.directoryId(),
                        voter.id(),
                        voter.address().host(),
                        voter.address().port()))
                .toList();
        List<RaftEntry> entries = new ArrayList<>();
        ImageSnapshot.write(image, command -> entries.add(RaftEntry.of(command)));
        try (RecordsSnapshotWriter<RaftEntry> writer = new RecordsSnapshotWriter.Builder()
                .setRawSnapshotWriter(
                        FileRawSnapshotWriter.create(directory, new OffsetAndEpoch(image.appliedIndex() + 1, epoch)))
                .setKraftVersion(KRaftVersion.KRAFT_VERSION_1)
                .setVoterSet(Optional.of(new DynamicVoters(quorum).toVoterSet(listener)))
                .setMaxBatchSizeBytes(KafkaRaftClient.MAX_BATCH_SIZE_BYTES)
                .setLastContainedLogTimestamp(modifiedMs)
                .build(new RaftEntry.Serde())) {
            for (RaftEntry entry : entries) writer.append(List.of(entry));
            writer.freeze();
        }
        NodeProperties.syncDirectory(directory);
    }
}
