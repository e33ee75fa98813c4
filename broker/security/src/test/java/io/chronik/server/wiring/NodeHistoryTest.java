package io.chronik.server.wiring;

import static io.chronik.server.TestCluster.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.api.HealthChecks;
import io.chronik.harness.Deadline;
import io.chronik.net.TestPorts;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.server.TestCluster;
import io.chronik.server.feature.Features;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Nodes that start with an empty data directory, an earlier one, or an older copy. It is in this module because a node
/// needs a security provider.
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class NodeHistoryTest {
    private static final String JOIN = "controller.quorum.bootstrap.servers=";

    @TempDir
    Path root;

    @Test
    void theFirstNodeRejoinsWithAnEmptyDirectoryAndThenWithItsOwn() throws IOException {
        try (TestCluster cluster = grown()) {
            // Given
            String clusterId = clusterId(cluster, 2);

            cluster.createTopic(new NewTopic("one", Map.of(0, List.of(1))));
            cluster.stop(1);
            Files.move(directory(1), root.resolve("volume"));
            awaitCalls(cluster);

            // When it has an empty directory
            cluster.start(1);
            // Unlike a process, it can start before the others have called, and is then stopped by their next call.
            for (int attempt = 1; attempt < 10 && !clusterId(cluster, 1).equals(clusterId); attempt++) {
                eventually(() -> assertThat(cluster.takeFatal())
                        .singleElement()
                        .asString()
                        .contains("second cluster"));
                cluster.stop(1);
                Utils.delete(directory(1).toFile());
                awaitCalls(cluster);
                cluster.start(1);
            }

            // Then
            assertThat(clusterId(cluster, 1)).isEqualTo(clusterId);
            awaitThreeVoters(cluster);
            assertThat(leader(cluster, "one")).isEqualTo(-1);

            // When its own is back
            cluster.stop(1);
            replace(1, "volume");
            cluster.start(1);

            // Then
            awaitThreeVoters(cluster);
            eventually(() -> assertThat(leader(cluster, "one")).isEqualTo(1));
        }
    }

    @Test
    void aSecondClusterEndsWhenTheFirstReturns() throws IOException {
        try (TestCluster cluster = grown()) {
            // Given
            cluster.stop();
            Utils.delete(directory(1).toFile());
            cluster.start(1);

            // When
            cluster.start(2, 3);

            // Then
            eventually(() ->
                    assertThat(cluster.takeFatal()).singleElement().asString().contains("second cluster"));
            cluster.stop(1);
            assertThatThrownBy(() -> cluster.start(1)).hasMessageContaining("second cluster");
        }
    }

    @Test
    void anOldClusterOnlyReportsTheCallsOfAnother() throws IOException {
        try (TestCluster cluster = grown()) {
            cluster.stop();
            Utils.delete(directory(1).toFile());
            cluster.start(1);
            Files.delete(directory(1).resolve("bootstrapped"));

            cluster.start(2, 3);

            eventually(() -> assertThat(warnings(cluster, 1)).anyMatch(line -> line.contains("Another cluster calls")));
        }
    }

    @Test
    void aNodeKeepsWhatAnOldSnapshotAndAnAbsentNodeHaveForgotten() throws Exception {
        try (TestCluster cluster = new TestCluster(root, 3)) {
            // Given
            forgetALaterTopic(cluster);
            List<String> partitions = partitions(1);
            cluster.start(2, 3);

            // When
            CompletableFuture<Void> started = new CompletableFuture<>();
            Thread starting = Thread.ofPlatform()
                    .daemon()
                    .start(() -> started.completeAsync(
                            () -> {
                                cluster.start(1, Features.discover());
                                return null;
                            },
                            Runnable::run));

            // Then
            eventually(() ->
                    assertThat(warnings(cluster, 2)).anyMatch(line -> line.contains("Node 1 has committed metadata")));
            assertThat(started).isNotDone();
            assertThat(partitions(1)).isNotEmpty().isEqualTo(partitions);
            starting.interrupt();
            starting.join();
        }
    }

    @Test
    void anObserverKeepsThemFromElectingAController() throws Exception {
        try (TestCluster cluster = TestCluster.unstarted(root, 4)) {
            // Given
            String voters = cluster.voters();
            for (int id = 1; id <= 3; id++)
                cluster.set(id, "controller.quorum.voters=" + voters.substring(0, voters.lastIndexOf(',')));
            int httpPort = TestPorts.reserve();
            cluster.set(2, "chronik.http.listener=127.0.0.1:" + httpPort)
                    .set(4, JOIN + cluster.internalAddress(1))
                    .start();
            forgetALaterTopic(cluster);

            // When
            CompletableFuture<?> started = CompletableFuture.runAsync(
                    () -> cluster.start(2, 3), Thread.ofPlatform().daemon()::start);

            // Then they wait for the voter that has the topic
            eventually(() -> assertThat(notReadyReason(httpPort)).contains("node 4 has committed"));
            cluster.start(1);
            started.join();
            assertThat(cluster.context(2).image().topic("later")).isPresent();
        }
    }

    /// Leaves the nodes 1 to 3 stopped. Of these, only node 1 knows the topic.
    private void forgetALaterTopic(TestCluster cluster) throws Exception {
        cluster.stop(3);
        copy(directory(3), root.resolve("snapshot"));
        cluster.start(3);
        cluster.stop(2);
        cluster.createTopic(new NewTopic("later", Map.of(0, List.of(1, 3))));
        try (var producer = cluster.producer(Map.of("acks", "1", "enable.idempotence", "false"))) {
            producer.send(new ProducerRecord<>("later", "value")).get();
        }
        cluster.stop(1, 3);
        replace(3, "snapshot");
    }

    /// Until the others have noticed that node 1 is gone, which they do before a process can restart.
    private static void awaitCalls(TestCluster cluster) throws IOException {
        try (ServerSocket port = new ServerSocket(cluster.internalPort(1), 0, InetAddress.getLoopbackAddress())) {
            port.setSoTimeout((int) Deadline.ms());
            String greeting = "";
            while (!greeting.contains(PeerNetwork.ROLL_CALL_SUFFIX)) {
                try (Socket caller = port.accept()) {
                    byte[] bytes = new byte[256];
                    greeting = new String(
                            bytes, 0, Math.max(0, caller.getInputStream().read(bytes)), StandardCharsets.ISO_8859_1);
                }
            }
        }
    }

    /// Node 1 names no other node.
    private TestCluster grown() {
        TestCluster cluster = TestCluster.unstarted(root, 3);
        cluster.set(JOIN + cluster.internalAddress(1)).set(1, JOIN).start(1).start(2, 3);
        awaitThreeVoters(cluster);
        return cluster;
    }

    private static void awaitThreeVoters(TestCluster cluster) {
        eventually(() -> {
            Uuid registered = cluster.context(2).image().node(1).orElseThrow().directoryId();
            assertThat(cluster.admin()
                            .describeMetadataQuorum()
                            .quorumInfo()
                            .get()
                            .voters())
                    .hasSize(3)
                    .allMatch(voter -> voter.logEndOffset() > 0)
                    .anyMatch(voter -> voter.replicaDirectoryId().equals(registered));
        });
    }

    private static String notReadyReason(int httpPort) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/readyz"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    private static List<String> warnings(TestCluster cluster, int node) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(node));
        try (Admin admin = Admin.create(cluster.properties(node))) {
            return requireNonNull(
                            admin.describeConfigs(List.of(resource)).all().get().get(resource))
                    .get(HealthChecks.SETTING)
                    .value()
                    .lines()
                    .toList();
        }
    }

    private static String clusterId(TestCluster cluster, int node) {
        return cluster.context(node).cluster().metadata().clusterId();
    }

    private static int leader(TestCluster cluster, String topic) {
        return cluster.context(1)
                .image()
                .topic(topic)
                .orElseThrow()
                .partitions()
                .getFirst()
                .leader();
    }

    private List<String> partitions(int node) throws IOException {
        try (Stream<Path> all = Files.list(directory(node).resolve("partitions"))) {
            return all.map(Path::toString).sorted().toList();
        }
    }

    private Path directory(int node) {
        return root.resolve("node-" + node);
    }

    private void replace(int node, String other) throws IOException {
        Utils.delete(directory(node).toFile());
        Files.move(root.resolve(other), directory(node));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) Files.copy(file, to.resolve(from.relativize(file)));
        }
    }
}
