package io.chronik.security.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.base.Lazy;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.net.TestPorts;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The data directories of three nodes are started at other internal addresses.
@Tag("slow")
class MovedClusterTest {

    @TempDir
    Path directory;

    private final Lazy<TestCluster> cluster =
            new Lazy<>(() -> TestCluster.unstarted(directory, 3, "controlled.shutdown.enable=false"));

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aRestoredClusterServesAndNeverConnectsToAnOldAddress() throws Exception {
        // Given
        List<Integer> ports = TestPorts.reserve(6);
        List<Integer> old = ports.subList(0, 3);
        List<Integer> moved = ports.subList(3, 6);
        start(old, 1, 2, 3);
        createTopic("kept");
        cluster.get().stop();
        List<ServerSocketChannel> original = new ArrayList<>();
        try {
            for (int port : old) original.add(listenAt(port));

            // When: node 3 is not restored at first, so its old address stays in the metadata over a restart
            start(moved, 1, 2);
            awaitRecorded(moved, 1, 2);
            cluster.get().stop();
            start(moved, 1, 2);
            start(moved, 3);

            // Then
            createTopic("new");
            assertThat(image().topicsById()).hasSize(2);
            assertRegisteredAt(moved);
            for (ServerSocketChannel listener : original)
                assertThat(listener.accept()).isNull();
        } finally {
            for (ServerSocketChannel listener : original) listener.close();
        }
    }

    @Test
    void aNodeThatStaysElectsAControllerWithOneThatHasTakenAThirdNodesAddress() throws Exception {
        // Given
        List<Integer> old = TestPorts.reserve(3);
        start(old, 1, 2, 3);
        cluster.get().stop();

        // When
        List<Integer> swapped = List.of(old.get(0), old.get(2), old.get(1));
        start(swapped, 1, 2);
        start(swapped, 3);

        // Then
        createTopic("new");
        assertRegisteredAt(swapped);
    }

    /// Returns when all of `ids` serve.
    private void start(List<Integer> ports, int... ids) {
        String voters = IntStream.rangeClosed(1, ports.size())
                .mapToObj(node -> node + "@127.0.0.1:" + ports.get(node - 1))
                .collect(Collectors.joining(","));
        for (int id : ids) {
            cluster.get()
                    .set(
                            id,
                            "listeners=PLAINTEXT://127.0.0.1:{port}",
                            "chronik.internal.listener=127.0.0.1:" + ports.get(id - 1),
                            "controller.quorum.voters=" + voters);
        }
        cluster.get().start(ids);
    }

    private void createTopic(String name) throws Exception {
        await().until(() ->
                image().nodes().values().stream().filter(NodeImage::mayLead).count() == 3);
        String bootstrap = "127.0.0.1:" + cluster.get().node(1).ports().get("PLAINTEXT");
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 3))).all().get();
        }
        await().until(() -> image().topicsById().values().stream()
                .anyMatch(topic -> topic.name().equals(name)));
    }

    private void awaitRecorded(List<Integer> ports, int... ids) {
        for (int id : ids) {
            Path properties = directory.resolve("node-" + id).resolve("node.properties");
            await().until(() ->
                    Files.readAllLines(properties).contains("internal.address=127.0.0.1:" + ports.get(id - 1)));
        }
    }

    private void assertRegisteredAt(List<Integer> ports) {
        image().nodes()
                .forEach((id, node) -> assertThat(node.endpoints())
                        .extracting(NodeImage.Endpoint::port)
                        .contains(ports.get(id - 1)));
    }

    private ClusterImage image() {
        return cluster.get().node(1).context().image();
    }

    private static ServerSocketChannel listenAt(int port) throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open();
        var _ = listener.configureBlocking(false);
        return listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }
}
