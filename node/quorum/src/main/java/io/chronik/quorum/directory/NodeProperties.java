package io.chronik.quorum.directory;

import static java.util.Objects.requireNonNull;

import io.chronik.host.config.HostPort;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.disk.SystemError;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.address.AddressHistory;
import io.chronik.quorum.address.NodeAddress;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The file `node.properties` at the top of the data directory, with the node's [identity][NodeIdentity] and its
/// persistent membership state. A first start writes this file last, so a directory without it has never been used.
/// [PropertiesCopies] adds a checksum and a second copy.
///
///     version=2
///     cluster.id=4L6g3nShT-eMCtK--X86sw
///     node.id=1
///     directory.id=zMBNfLhTTcO0p3sAmpLbHg
///     founded=false
///     was.voter=true
///     registered.epoch=4711
///     internal.address=10.1.0.1:9093
///     former.addresses=1@10.0.0.1:9093,2@10.0.0.2:9093
///
/// Version 1 supported only single nodes, so it implies `founded` and `was.voter`. Version 3 is written only for a
/// cluster that was recovered from a lost majority. It adds `quorum.id` ([QuorumId]) and, while that recovery is
/// incomplete, `recovery.pending`.
///
/// @param bootstrapped whether this directory bootstrapped the cluster instead of joining it (the key `founded`)
/// @param wasVoter whether it has been a voter of the metadata quorum. If so, its votes count, and it never adds
///     itself as a voter again
/// @param registeredEpoch the node's epoch at its last registration, or -1 before the first
/// @param addresses see [AddressHistory]. Both keys are optional, and releases that do not know them ignore them
/// @param pendingSurvivors the nodes of a recovery that has begun and not completed; otherwise empty
public record NodeProperties(
        NodeIdentity identity,
        boolean bootstrapped,
        boolean wasVoter,
        long registeredEpoch,
        AddressHistory addresses,
        List<Integer> pendingSurvivors) {
    public static final String FILE_NAME = "node.properties";

    /// Properties without a pending recovery.
    public NodeProperties(
            NodeIdentity identity,
            boolean bootstrapped,
            boolean wasVoter,
            long registeredEpoch,
            AddressHistory addresses) {
        this(identity, bootstrapped, wasVoter, registeredEpoch, addresses, List.of());
    }

    static NodeProperties ofBootstrap(NodeIdentity identity) {
        return new NodeProperties(identity, true, true, -1, AddressHistory.UNKNOWN);
    }

    static NodeProperties ofJoining(NodeIdentity identity) {
        return new NodeProperties(identity, false, false, -1, AddressHistory.UNKNOWN);
    }

    NodeProperties asVoter() {
        return new NodeProperties(identity, bootstrapped, true, registeredEpoch, addresses);
    }

    NodeProperties asJoined() {
        return new NodeProperties(identity, false, wasVoter, registeredEpoch, addresses);
    }

    NodeProperties registeredAt(long epoch) {
        return new NodeProperties(identity, bootstrapped, wasVoter, epoch, addresses);
    }

    NodeProperties with(AddressHistory history) {
        return new NodeProperties(identity, bootstrapped, wasVoter, registeredEpoch, history);
    }

    /// While `survivors` are being recovered as `quorum`.
    public NodeProperties recovering(QuorumId quorum, List<Integer> survivors) {
        return new NodeProperties(identityIn(quorum), bootstrapped, wasVoter, registeredEpoch, addresses, survivors);
    }

    /// The properties after the pending recovery. The survivor that `votes` stands for the node that bootstrapped the
    /// cluster, and the others become voters like nodes that have just joined.
    public NodeProperties recovered(QuorumId quorum, boolean votes) {
        return new NodeProperties(identityIn(quorum), votes, votes, -1, addresses);
    }

    private NodeIdentity identityIn(QuorumId quorum) {
        return new NodeIdentity(quorum, identity.nodeId(), identity.directoryId());
    }

    /// Reads the file in `dataDir`, whichever node it belongs to. Empty if the directory is new.
    ///
    /// @throws UnusableDataDirectory if the file cannot be parsed
    public static Optional<NodeProperties> readAny(Path dataDir) {
        Path file = PropertiesCopies.in(dataDir).best();
        return exists(file) ? Optional.of(parse(file, load(file))) : Optional.empty();
    }

    /// Reads the file in `dataDir`. Empty if the directory is new.
    ///
    /// @throws UnusableDataDirectory if it belongs to another node, is fenced or half recovered, or the file cannot
    ///     be parsed
    public static Optional<NodeProperties> read(Path dataDir, int nodeId) {
        NodeProperties found = readAny(dataDir).orElse(null);
        if (found == null) return Optional.empty();
        int owner = found.identity().nodeId();
        if (owner != nodeId) {
            throw new UnusableDataDirectory("data directory " + dataDir + " belongs to node " + owner + ", not to node "
                    + nodeId + "; use --node-id " + owner + " or another --data-dir");
        }
        FenceMarker.check(dataDir);
        if (!found.pendingSurvivors.isEmpty()) {
            throw new UnusableDataDirectory("the recovery of data directory " + dataDir + " has not completed; run"
                    + " `chronik cluster recover` again with the data directories of the nodes "
                    + found.pendingSurvivors);
        }
        return Optional.of(found);
    }

    /// Fails unless `found` belongs to the cluster `clusterId`.
    ///
    /// @throws UnusableDataDirectory otherwise
    public static void checkCluster(Path dataDir, NodeIdentity found, String clusterId) {
        if (!found.clusterId().equals(clusterId)) {
            throw new UnusableDataDirectory("data directory " + dataDir + " belongs to cluster " + found.clusterId()
                    + ", not to cluster " + clusterId + "; use another --data-dir");
        }
    }

    /// Replaces the file atomically and durably.
    public void write(Path dataDir) throws IOException {
        boolean isRecovered = identity.quorum().generation() > 0;
        String text = "# The identity of this data directory. Never edit or copy it.\n"
                + "version=" + (isRecovered ? 3 : 2) + "\n"
                + "cluster.id=" + identity.clusterId() + "\n"
                + "node.id=" + identity.nodeId() + "\n"
                + "directory.id=" + identity.directoryId() + "\n"
                + "founded=" + bootstrapped + "\n"
                + "was.voter=" + wasVoter + "\n"
                + "registered.epoch=" + registeredEpoch + "\n";
        if (isRecovered) text += "quorum.id=" + identity.quorum() + "\n";
        if (!pendingSurvivors.isEmpty()) {
            text += pendingSurvivors.stream()
                    .map(String::valueOf)
                    .collect(Collectors.joining(",", "recovery.pending=", "\n"));
        }
        if (addresses.own() != null) text += "internal.address=" + addresses.own() + "\n";
        if (!addresses.former().isEmpty()) {
            text += addresses.former().stream()
                    .map(NodeAddress::toString)
                    .collect(Collectors.joining(",", "former.addresses=", "\n"));
        }
        PropertiesCopies.in(dataDir).write(text);
    }

    /// Replaces any small file atomically and durably.
    public static void write(Path file, String text) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) channel.write(bytes);
            channel.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        syncDirectory(requireNonNull(file.getParent()));
    }

    static void syncDirectory(Path directory) throws IOException {
        new FileDisk().syncDirectory(directory);
    }

    private static Properties load(Path file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw new UnusableDataDirectory("cannot read " + file + ": " + e.getMessage(), e);
        }
        return properties;
    }

    private static NodeProperties parse(Path file, Properties properties) {
        String version = property(file, properties, "version");
        if (!List.of("1", "2", "3").contains(version)) {
            throw new UnusableDataDirectory(file + " has version " + version
                    + ", which this version of Chronik does not know; start it with the newer Chronik that wrote it");
        }
        try {
            String clusterId = property(file, properties, "cluster.id");
            QuorumId quorum = version.equals("3")
                    ? QuorumId.parse(property(file, properties, "quorum.id"))
                    : QuorumId.original(clusterId);
            if (!quorum.clusterId().equals(clusterId))
                throw new IllegalArgumentException("quorum.id does not match cluster.id");
            NodeIdentity identity = new NodeIdentity(
                    quorum,
                    Integer.parseInt(property(file, properties, "node.id")),
                    Uuid.fromString(property(file, properties, "directory.id")));
            if (version.equals("1")) return ofBootstrap(identity);
            return new NodeProperties(
                    identity,
                    flag(property(file, properties, "founded")),
                    flag(property(file, properties, "was.voter")),
                    Long.parseLong(property(file, properties, "registered.epoch")),
                    addresses(properties),
                    Arrays.stream(properties.getProperty("recovery.pending", "").split(",", -1))
                            .filter(id -> !id.isBlank())
                            .map(Integer::valueOf)
                            .toList());
        } catch (IllegalArgumentException e) {
            throw new UnusableDataDirectory(file + " is damaged: " + e.getMessage() + "; restore it from a backup", e);
        }
    }

    private static AddressHistory addresses(Properties properties) {
        List<NodeAddress> former = Arrays.stream(
                        properties.getProperty("former.addresses", "").split(",", -1))
                .filter(text -> !text.isBlank())
                .map(NodeAddress::parse)
                .toList();
        return new AddressHistory(
                HostPort.parse(properties.getProperty("internal.address", "")).orElse(null), former);
    }

    private static boolean flag(String value) {
        return switch (value) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("neither true nor false: " + value);
        };
    }

    private static String property(Path file, Properties properties, String name) {
        @Nullable String value = properties.getProperty(name);
        if (value == null || value.isBlank()) {
            throw new UnusableDataDirectory(file + " is damaged: " + name + " is missing; restore it from a backup");
        }
        return value.trim();
    }

    /// Whether a data directory, or a file in it, exists.
    ///
    /// @throws UnusableDataDirectory if that cannot be told
    public static boolean exists(Path path) {
        try {
            return new FileDisk().exists(path);
        } catch (IOException e) {
            throw new UnusableDataDirectory("cannot access " + SystemError.describe(e), e);
        }
    }
}
