package io.chronik.server.quorum.directory;

import io.chronik.server.quorum.NodeIdentity;
import io.chronik.server.quorum.RaftSettings;
import io.chronik.server.quorum.address.AddressHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.raft.DynamicVoter;
import org.apache.kafka.raft.DynamicVoters;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
import org.jspecify.annotations.Nullable;

/// The directories of the metadata log inside a data directory, how they begin, and what the node remembers beside
/// them.
///
///     <dataDir>/directory.id                        until there is a cluster: the id that others may count on
///     <dataDir>/node.properties                     written last: what came before counts only with it
///     <dataDir>/metadata/__cluster_metadata-0/      segments, snapshots, epochs
///     <dataDir>/metadata/__cluster_metadata-0/quorum-state
///
/// The founder of a cluster writes snapshot 0-0, which names the first voters, instead of a format step; a node that
/// joins has an empty log and gets everything from the others. When a first start was interrupted before
/// `node.properties` was there, the next one begins again.
///
/// Any thread; the monitor guards `properties` and the file.
public final class MetadataDirectory {
    private static final String PROMISED_ID = "directory.id";
    private static final String SNAPSHOT_OF_THE_BEGINNING = "00000000000000000000-0000000000.checkpoint";

    private final Path dataDir;
    private @Nullable NodeProperties properties;
    private @Nullable Uuid promised;

    public MetadataDirectory(Path dataDir) {
        this.dataDir = dataDir;
    }

    public Path log() {
        return dataDir.resolve("metadata")
                .resolve(Topic.CLUSTER_METADATA_TOPIC_NAME + "-" + Topic.CLUSTER_METADATA_TOPIC_PARTITION.partition());
    }

    public Path quorumState() {
        return log().resolve("quorum-state");
    }

    /// Who the node is; empty when the directory is new.
    ///
    /// @throws UnusableDataDirectory when the directory is another node's, or part of it is missing
    public synchronized Optional<NodeIdentity> identity(int nodeId) {
        Optional<NodeProperties> found = NodeProperties.read(dataDir, nodeId);
        if (found.isPresent() && !hasLog(found.get())) {
            throw new UnusableDataDirectory("the metadata log " + log() + " is missing, but " + dataDir
                    + " was in use; restore it from a backup, or use an empty --data-dir");
        }
        properties = found.orElse(null);
        return found.map(NodeProperties::identity);
    }

    /// The cluster that this directory belongs to, as far as [#identity] or what came after it has found; empty for a
    /// new one.
    public synchronized Optional<String> clusterId() {
        return Optional.ofNullable(properties).map(known -> known.identity().clusterId());
    }

    /// The id that this directory has, or will have in its cluster: whoever founds that may write it down before this
    /// node hears of it. On disk when it returns.
    public synchronized Uuid directoryId() {
        if (properties != null) return properties.identity().directoryId();
        if (promised != null) return promised;
        Path file = dataDir.resolve(PROMISED_ID);
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(dataDir);
                NodeProperties.write(file, Uuid.randomUuid().toString());
            }
            return promised = Uuid.fromString(Files.readString(file).strip());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use data directory " + dataDir + ": " + e, e);
        }
    }

    /// Makes the node the first member of the new cluster `clusterId`, in which `others` vote too. The directory is
    /// new.
    public synchronized NodeIdentity bootstrap(
            int nodeId, String clusterId, RaftSettings settings, List<BootstrapNode> others) {
        NodeIdentity identity = new NodeIdentity(clusterId, nodeId, directoryId());
        begin(NodeProperties.ofFounder(identity), () -> writeFirstSnapshot(identity, settings, others));
        return identity;
    }

    /// Makes the node one of the cluster `clusterId`, which others know. The directory is new.
    public synchronized NodeIdentity join(int nodeId, String clusterId) {
        NodeIdentity identity = new NodeIdentity(clusterId, nodeId, directoryId());
        begin(NodeProperties.ofJoining(identity), () -> {});
        return identity;
    }

    /// Forgets the metadata, keeping the files for whoever wants to look, and goes on as a directory that nobody has
    /// seen: it has no votes to give twice, and it joins its cluster anew.
    public synchronized NodeIdentity reset() {
        NodeIdentity old = known().identity();
        NodeIdentity identity = new NodeIdentity(old.clusterId(), old.nodeId(), Uuid.randomUuid());
        try {
            // In this order: the log of an interrupted change is that of a directory without a vote.
            write(NodeProperties.ofJoining(identity).with(known().addresses()));
            Files.move(log(), log().resolveSibling(log().getFileName() + "." + old.directoryId()));
            Files.createDirectories(log());
            NodeProperties.syncDirectory(dataDir.resolve("metadata"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot move the old metadata log aside in " + dataDir + ": " + e, e);
        }
        return identity;
    }

    /// Whether the cluster began with this directory, perhaps as its only node.
    public synchronized boolean bootstrapped() {
        return known().bootstrapped();
    }

    public synchronized boolean wasVoter() {
        return known().wasVoter();
    }

    /// Remembers that this directory is a voter of the metadata quorum, for good.
    public synchronized void becameVoter() {
        if (!wasVoter()) rewrite(known().asVoter());
    }

    /// The node's epoch as of its last registration; -1 before the first.
    public synchronized long registeredEpoch() {
        return known().registeredEpoch();
    }

    /// Remembers the node's epoch. On disk when it returns.
    public synchronized void registered(long epoch) {
        if (epoch != registeredEpoch()) rewrite(known().registeredAt(epoch));
    }

    public synchronized AddressHistory addresses() {
        return known().addresses();
    }

    /// Remembers where this node is. On disk when it returns.
    public synchronized void recordAddresses(AddressHistory history) {
        if (!history.equals(addresses())) rewrite(known().with(history));
    }

    /// The same for what the next start could find out again: it is written with the next registration.
    public synchronized void noteAddresses(AddressHistory history) {
        properties = known().with(history);
    }

    private void rewrite(NodeProperties changed) {
        try {
            write(changed);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to data directory " + dataDir + ": " + e, e);
        }
    }

    private void write(NodeProperties changed) throws IOException {
        changed.write(dataDir);
        properties = changed;
    }

    private NodeProperties known() {
        NodeProperties known = properties;
        if (known == null) throw new IllegalStateException(dataDir + " was not opened");
        return known;
    }

    private void begin(NodeProperties first, Runnable contents) {
        try {
            removeInterruptedBeginning();
            Files.createDirectories(log());
            contents.run();
            for (Path directory : List.of(log(), dataDir.resolve("metadata"), dataDir))
                NodeProperties.syncDirectory(directory);
            write(first);
            Files.deleteIfExists(dataDir.resolve(PROMISED_ID));
            promised = null;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use data directory " + dataDir + ": " + e, e);
        }
    }

    private void writeFirstSnapshot(NodeIdentity identity, RaftSettings settings, List<BootstrapNode> others) {
        List<DynamicVoter> voters = new ArrayList<>();
        voters.add(new DynamicVoter(
                identity.directoryId(),
                identity.nodeId(),
                settings.address().getHostString(),
                settings.address().getPort()));
        for (BootstrapNode other : others) {
            voters.add(new DynamicVoter(
                    other.directoryId(),
                    other.id(),
                    other.address().host(),
                    other.address().port()));
        }
        try (RecordsSnapshotWriter<RaftEntry> writer = new RecordsSnapshotWriter.Builder()
                .setRawSnapshotWriter(FileRawSnapshotWriter.create(log(), Snapshots.BOOTSTRAP_SNAPSHOT_ID))
                .setKraftVersion(KRaftVersion.KRAFT_VERSION_1)
                .setVoterSet(Optional.of(new DynamicVoters(voters).toVoterSet(settings.listener())))
                .build(new RaftEntry.Serde())) {
            writer.freeze();
        }
    }

    /// A founder has a snapshot at any time, and a voter its votes; who only follows may have nothing yet.
    private boolean hasLog(NodeProperties found) {
        if (!Files.isDirectory(log())) return false;
        if (!found.bootstrapped()) return !found.wasVoter() || Files.exists(quorumState());
        try (Stream<Path> files = Files.list(log())) {
            return files.anyMatch(file -> file.toString().endsWith(Snapshots.SUFFIX));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use data directory " + dataDir + ": " + e, e);
        }
    }

    /// Only what a first start writes is removed; anything more is somebody's metadata.
    private void removeInterruptedBeginning() throws IOException {
        if (!Files.isDirectory(log())) return;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(log())) {
            for (Path file : files) {
                if (!file.getFileName().toString().startsWith(SNAPSHOT_OF_THE_BEGINNING)) {
                    throw new UnusableDataDirectory("there is a metadata log in " + log() + ", but no "
                            + NodeProperties.FILE_NAME + " in " + dataDir + "; restore that file from a backup");
                }
            }
        }
        Files.deleteIfExists(log().resolve(SNAPSHOT_OF_THE_BEGINNING));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(log())) {
            for (Path temporary : files) Files.delete(temporary);
        }
    }
}
