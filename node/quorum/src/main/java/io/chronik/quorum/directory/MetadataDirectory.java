package io.chronik.quorum.directory;

import io.chronik.host.config.HostPort;
import io.chronik.host.files.DamagedFiles;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.space.Ballast;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.address.AddressHistory;
import io.chronik.quorum.address.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.raft.DynamicVoter;
import org.apache.kafka.raft.DynamicVoters;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
import org.jspecify.annotations.Nullable;

/// Initializes and opens the metadata part of a data directory, and persists the node's state beside it.
///
///     <dataDir>/directory.id                        until there is a cluster: the id that others may count on
///     <dataDir>/node.properties                     written last: what came before counts only with it
///     <dataDir>/metadata/__cluster_metadata-0/      segments, snapshots, epochs
///     <dataDir>/metadata/__cluster_metadata-0/quorum-state
///
/// There is no format step. The node that bootstraps a cluster writes snapshot 0-0 with the initial voters. A node
/// that joins starts with an empty log and fetches everything. If a first start is interrupted before
/// `node.properties` is written, the next one starts over.
///
/// Thread-safe; the monitor guards changes of `properties` and the file.
public final class MetadataDirectory {
    private static final String PENDING_ID_FILE = "directory.id";
    private static final String BOOTSTRAP_SNAPSHOT = "00000000000000000000-0000000000.checkpoint";

    private final Path dataDir;
    private volatile @Nullable NodeProperties properties;
    private @Nullable Uuid pendingId;
    private volatile boolean isCopy;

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

    /// The file of the [RaftProgress].
    public Path progress() {
        return dataDir.resolve("metadata-progress");
    }

    public Ballast ballast() {
        return new Ballast(new FileDisk(), dataDir);
    }

    public DamagedFiles damaged() {
        return new DamagedFiles(dataDir);
    }

    public KnownPeers knownPeers() {
        return new KnownPeers(new CheckpointFile(new FileDisk(), dataDir.resolve("peers")));
    }

    /// The last known address of each node, this one too, without reading the metadata log.
    public synchronized Set<NodeAddress> knownAddresses() {
        Set<NodeAddress> all = new LinkedHashSet<>(knownPeers().read());
        HostPort own = addresses().own();
        if (own != null) all.add(new NodeAddress(known().identity().nodeId(), own));
        return all;
    }

    /// Writes `node.properties` and its copy again unless both are intact.
    public synchronized void verifyProperties() {
        PropertiesCopies copies = PropertiesCopies.in(dataDir);
        if (copies.areIntact()) return;
        if (copies.isFileDamaged()) damaged().keep(copies.file());
        rewrite(known());
    }

    /// Takes the log and the vote of `fetched` instead of the damaged ones. A crash in between leaves no log, which the
    /// next start repairs again.
    public synchronized void replaceLogWith(MetadataDirectory fetched) throws IOException {
        write(known().asJoined());
        damaged().keep(log());
        if (NodeProperties.exists(log())) Files.move(log(), fetched.dataDir.resolve("replaced"));
        Files.move(fetched.log(), log());
        NodeProperties.syncDirectory(dataDir.resolve("metadata"));
    }

    /// Reads the node's identity. Empty if the directory is new.
    ///
    /// @throws UnusableDataDirectory if the directory belongs to another node
    public synchronized Optional<NodeIdentity> identity(int nodeId) {
        Optional<NodeProperties> found = NodeProperties.read(dataDir, nodeId);
        properties = found.orElse(null);
        isCopy = found.isPresent() && new BirthTime(dataDir).isCopy();
        return found.map(NodeProperties::identity);
    }

    /// Whether the directory was unpacked or copied, and its node has not registered since. The controller that
    /// takes the registration has the cluster's latest metadata, or has recorded that it may not. Never blocks.
    public boolean isCopy() {
        return isCopy;
    }

    /// The [QuorumId] of the directory's cluster, once [#identity], [#bootstrap] or [#join] has established it.
    /// Never waits for the disk.
    public Optional<QuorumId> quorum() {
        return Optional.ofNullable(properties).map(known -> known.identity().quorum());
    }

    /// The directory's id. A new directory generates and persists it here, because the bootstrapping node may write
    /// it into the voter set before this node has joined.
    public Uuid directoryId() {
        NodeProperties known = properties;
        return known != null ? known.identity().directoryId() : pendingId();
    }

    private synchronized Uuid pendingId() {
        NodeProperties known = properties;
        if (known != null) return known.identity().directoryId();
        if (pendingId != null) return pendingId;
        Path file = dataDir.resolve(PENDING_ID_FILE);
        try {
            if (!NodeProperties.exists(file)) {
                Files.createDirectories(dataDir);
                NodeProperties.write(file, Uuid.randomUuid().toString());
            }
            return pendingId = Uuid.fromString(Files.readString(file).strip());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use data directory " + dataDir + ": " + e, e);
        }
    }

    /// Bootstraps the cluster `clusterId` in a new directory, with this node and `others` as voters.
    public synchronized NodeIdentity bootstrap(
            int nodeId, String clusterId, RaftSettings settings, List<BootstrapNode> others) {
        NodeIdentity identity = new NodeIdentity(clusterId, nodeId, directoryId());
        initialize(NodeProperties.ofBootstrap(identity), () -> writeFirstSnapshot(identity, settings, others));
        return identity;
    }

    /// Initializes a new directory as a member of the existing cluster whose [QuorumId] has the text `quorumId`.
    public synchronized NodeIdentity join(int nodeId, String quorumId) {
        NodeIdentity identity = new NodeIdentity(QuorumId.parse(quorumId), nodeId, directoryId());
        initialize(NodeProperties.ofJoining(identity), () -> {});
        return identity;
    }

    /// Moves the metadata log aside, for inspection, and takes a new directory id. The node then rejoins its
    /// cluster as a new one, so it cannot vote twice in an epoch.
    public synchronized NodeIdentity reset() {
        return reset(known().identity().quorum());
    }

    /// Like [#reset()], to join `quorum`.
    public synchronized NodeIdentity reset(QuorumId quorum) {
        NodeIdentity old = known().identity();
        NodeIdentity identity = new NodeIdentity(quorum, old.nodeId(), Uuid.randomUuid());
        try {
            // In this order, so that after a crash in between, the old log belongs to a directory without a
            // vote.
            write(NodeProperties.ofJoining(identity).with(known().addresses()));
            if (NodeProperties.exists(log()))
                Files.move(log(), log().resolveSibling(log().getFileName() + "." + old.directoryId()));
            Files.createDirectories(log());
            NodeProperties.syncDirectory(dataDir.resolve("metadata"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot move the old metadata log aside in " + dataDir + ": " + e, e);
        }
        return identity;
    }

    /// Whether this directory bootstrapped the cluster, possibly as its only node.
    public synchronized boolean bootstrapped() {
        return known().bootstrapped();
    }

    public synchronized boolean wasVoter() {
        return known().wasVoter();
    }

    /// Records permanently that this directory has been a voter of the metadata quorum.
    public synchronized void becameVoter() {
        if (!wasVoter()) rewrite(known().asVoter());
    }

    /// The node's epoch as of its last registration; -1 before the first.
    public synchronized long registeredEpoch() {
        return known().registeredEpoch();
    }

    /// Persists the node's epoch before it returns.
    public synchronized void registered(long epoch) {
        if (epoch != registeredEpoch()) rewrite(known().registeredAt(epoch));
        isCopy = false;
        new BirthTime(dataDir).renew();
    }

    public synchronized AddressHistory addresses() {
        return known().addresses();
    }

    /// Persists the address history before it returns.
    public synchronized void recordAddresses(AddressHistory history) {
        if (!history.equals(addresses())) rewrite(known().with(history));
    }

    /// Updates the address history in memory, for changes that the next start could detect again. It is persisted
    /// with the next registration.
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

    private void initialize(NodeProperties first, Runnable contents) {
        try {
            removeInterruptedInitialization();
            Files.createDirectories(log());
            contents.run();
            for (Path directory : List.of(log(), dataDir.resolve("metadata"), dataDir))
                NodeProperties.syncDirectory(directory);
            write(first);
            Files.deleteIfExists(dataDir.resolve(PENDING_ID_FILE));
            pendingId = null;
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

    /// Removes only what a first start writes. Anything else is real metadata and must be kept.
    private void removeInterruptedInitialization() throws IOException {
        if (!NodeProperties.exists(log())) return;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(log())) {
            for (Path file : files) {
                if (!file.getFileName().toString().startsWith(BOOTSTRAP_SNAPSHOT)) {
                    throw new UnusableDataDirectory("there is a metadata log in " + log() + ", but no "
                            + NodeProperties.FILE_NAME + " in " + dataDir + "; restore that file from a backup");
                }
            }
        }
        Files.deleteIfExists(log().resolve(BOOTSTRAP_SNAPSHOT));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(log())) {
            for (Path temporary : files) Files.delete(temporary);
        }
    }
}
