package io.chronik.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.harness.Deadline;
import io.chronik.host.config.DynamicQuorum;
import io.chronik.host.config.HostPort;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.TestLane;
import io.chronik.quorum.directory.BootstrapNode;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.NodeProperties;
import io.chronik.quorum.directory.UnusableDataDirectory;
import io.chronik.quorum.membership.StaticBootstrap.Action;
import io.chronik.quorum.membership.StaticBootstrap.PeerState;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes of one list with data directories, from the first question to their identity.
class ClusterBootstrapTest {
    private static final RaftSettings SETTINGS =
            RaftSettings.defaults("INTERNAL", InetSocketAddress.createUnresolved("127.0.0.1", 9093));

    private static final Uuid DIRECTORY = new Uuid(1, 2);

    @TempDir
    Path root;

    private final TestLane lane = new TestLane();
    /// What is answered at each address; an address without one refuses.
    private final Map<HostPort, DescribeClusterResponseData> up = new ConcurrentHashMap<>();

    @AfterEach
    void close() {
        lane.close();
    }

    @Test
    void threeFreshNodesBecomeOneCluster() {
        // When
        CompletableFuture<NodeIdentity> third = start(3);
        CompletableFuture<NodeIdentity> first = start(1);
        CompletableFuture<NodeIdentity> second = start(2);

        // Then
        String clusterId = identity(first).clusterId();
        assertThat(identity(second).clusterId()).isEqualTo(clusterId);
        assertThat(identity(third).clusterId()).isEqualTo(clusterId);
        assertThat(NodeProperties.read(directory(1), 1).orElseThrow().bootstrapped())
                .isTrue();
        assertThat(NodeProperties.read(directory(2), 2).orElseThrow().bootstrapped())
                .isFalse();
    }

    @Test
    void aNodeKeepsTheIdThatOthersMayHaveWrittenDown() {
        // Given: it was asked, and ended before it heard of a cluster
        Uuid told = new MetadataDirectory(directory(2)).directoryId();

        // When
        var _ = start(1);
        var _ = start(3);
        NodeIdentity second = identity(start(2));

        // Then
        assertThat(second.directoryId()).isEqualTo(told);
        assertThat(directory(2)).isDirectoryNotContaining("glob:**directory.id");
    }

    @Test
    void aFounderWithoutItsDiskFindsItsClusterAgain() throws Exception {
        // Given
        String clusterId = "";
        for (CompletableFuture<NodeIdentity> node : List.of(start(1), start(2), start(3))) {
            clusterId = identity(node).clusterId();
        }
        for (int id : new int[] {1, 2, 3}) up.remove(address(id));
        deleteAll(directory(1));

        // When
        CompletableFuture<NodeIdentity> founder = start(1);
        assertThat(founder).isNotDone();
        CompletableFuture<NodeIdentity> third = start(3);

        // Then
        assertThat(identity(third).clusterId()).isEqualTo(clusterId);
        assertThat(identity(founder).clusterId()).isEqualTo(clusterId);
        assertThat(NodeProperties.read(directory(1), 1).orElseThrow().bootstrapped())
                .isFalse();
    }

    @Test
    void anotherClusterThanTheOperatorMeansIsRefused() {
        // When
        MetadataDirectory directory = new MetadataDirectory(directory(1));

        // Then
        assertThatThrownBy(() ->
                        ClusterDiscovery.settle(new Action.Join("theirs"), 1, Optional.of("ours"), directory, SETTINGS))
                .isInstanceOf(UnusableDataDirectory.class)
                .hasMessageContaining("belong to cluster theirs, not to cluster ours");
        assertThat(directory(1)).doesNotExist();
    }

    @Test
    void anAnswerWithoutAClusterNamesTheNode() {
        // Given
        DescribeClusterResponseData looking = ClusterDiscovery.response(Optional.empty(), 7, DIRECTORY, address(7));

        // Then
        assertThat(ClusterDiscovery.read(looking))
                .isEqualTo(new PeerState.Discovering(
                        new BootstrapNode(7, DIRECTORY, address(7)), DynamicQuorum.OTHER_RULE));
        assertThat(ClusterDiscovery.read(looking.duplicate().setClusterId("c"))).isEqualTo(new PeerState.Member("c"));
        assertThat(ClusterDiscovery.read(new DescribeClusterResponseData().setErrorCode((short) 35)))
                .isEqualTo(new PeerState.NoResponse());
    }

    /// As a node does: it answers while it looks, and says its cluster when it has one.
    private CompletableFuture<NodeIdentity> start(int id) {
        MetadataDirectory directory = new MetadataDirectory(directory(id));
        Optional<NodeIdentity> known = directory.identity(id);
        serve(directory, id);
        if (known.isPresent()) return CompletableFuture.completedFuture(known.get());
        TreeMap<Integer, HostPort> founders = new TreeMap<>();
        for (int other = 1; other <= 3; other++) founders.put(other, address(other));
        return new ClusterDiscovery(new StaticBootstrap(id, founders, List.of()), this::ask, lane)
                .start()
                .thenApply(next -> {
                    NodeIdentity identity = ClusterDiscovery.settle(next, id, Optional.empty(), directory, SETTINGS);
                    serve(directory, id);
                    return identity;
                });
    }

    private void serve(MetadataDirectory directory, int id) {
        up.put(
                address(id),
                ClusterDiscovery.response(
                        directory.quorum().map(Object::toString), id, directory.directoryId(), address(id)));
    }

    private CompletableFuture<PeerState> ask(HostPort address) {
        DescribeClusterResponseData answer = up.get(address);
        return answer == null
                ? CompletableFuture.failedFuture(new DisconnectException("refused"))
                : CompletableFuture.completedFuture(ClusterDiscovery.read(answer));
    }

    private static NodeIdentity identity(CompletableFuture<NodeIdentity> node) {
        return node.orTimeout(Deadline.ms(), TimeUnit.MILLISECONDS).join();
    }

    private Path directory(int id) {
        return root.resolve("node-" + id);
    }

    private static HostPort address(int id) {
        return new HostPort("host-" + id, 9093);
    }

    private static void deleteAll(Path directory) throws Exception {
        try (var files = Files.walk(directory)) {
            for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) Files.delete(file);
        }
    }
}
