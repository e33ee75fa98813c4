package io.chronik.security.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.net.TestPorts;
import io.chronik.server.Node;
import io.chronik.server.TestCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Three nodes in one process: they find each other, agree, and replicate.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ThreeNodesTest {

    @TempDir
    Path directory;

    @SuppressWarnings("NullAway.Init")
    private TestCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String page(String http, String path) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + http + path)).build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() + " " + answer.body();
        }
    }

    private static Admin admin(Node node) {
        return Admin.create(
                Map.of("bootstrap.servers", "127.0.0.1:" + node.ports().get("PLAINTEXT")));
    }

    @Test
    void aNodeThatStopsHandsOverFirstAndOneThatComesBackIsInSyncAgain() throws Exception {
        cluster = new TestCluster(directory, 3);
        try (Admin admin = admin(cluster.node(1))) {
            Awaitility.await()
                    .untilAsserted(() ->
                            assertThat(admin.describeCluster().nodes().get()).hasSize(3));
            admin.createTopics(List.of(new NewTopic("t", 6, (short) 3))).all().get();
            awaitVoters(admin);
            // When
            cluster.stop(3);
            // Then
            assertThat(partitions(admin, "t"))
                    .allMatch(partition ->
                            partition.leader() != null && partition.leader().id() != 3);
            write();
            // When
            cluster.start(3);
            // Then
            Awaitility.await()
                    .untilAsserted(() -> assertThat(partitions(admin, "t"))
                            .allMatch(partition -> partition.isr().size() == 3));
        }
    }

    @Test
    void newNodesThatListEachOtherFormOneClusterAndALaterOneJoinsIt() throws Exception {
        // Given
        cluster = TestCluster.unstarted(directory, 4);
        cluster.set("controller.quorum.bootstrap.servers="
                + Stream.of(1, 2, 3).map(cluster::internalAddress).collect(Collectors.joining(",")));

        // When
        cluster.start(1, 2, 3);
        cluster.start(4);

        // Then
        try (Admin admin = admin(cluster.node(4))) {
            awaitVoters(admin);
            assertThat(admin.describeCluster().nodes().get()).hasSize(4);
        }
    }

    @Test
    void eachNodesOwnSettingsChangeWhoeverControls() throws Exception {
        cluster = new TestCluster(directory, 3);
        try (Admin admin = admin(cluster.node(1))) {
            Awaitility.await()
                    .untilAsserted(() ->
                            assertThat(admin.describeCluster().nodes().get()).hasSize(3));
            for (String node : List.of("1", "2", "3")) {
                ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, node);
                ConfigEntry drain = new ConfigEntry("chronik.node.drain", "true");
                // When
                admin.incrementalAlterConfigs(
                                Map.of(resource, List.of(new AlterConfigOp(drain, AlterConfigOp.OpType.SET))))
                        .all()
                        .get(Deadline.ms(), TimeUnit.MILLISECONDS);
                // Then
                assertThat(admin.describeConfigs(List.of(resource)).all().get().values())
                        .singleElement()
                        .extracting(config -> config.get("chronik.node.drain").value())
                        .isEqualTo("true");
            }
        }
    }

    /// The quorum grows after the cluster has formed: of two voters none may be missing.
    private static void awaitVoters(Admin admin) {
        Awaitility.await()
                .ignoreExceptions()
                .until(() -> admin.describeMetadataQuorum()
                                .quorumInfo()
                                .get()
                                .voters()
                                .size()
                        == 3);
    }

    private static List<TopicPartitionInfo> partitions(Admin admin, String topic) throws Exception {
        TopicDescription known =
                admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
        if (known == null) throw new AssertionError("no topic " + topic);
        return known.partitions();
    }

    private void write() throws Exception {
        Map<String, Object> producing = Map.of("bootstrap.servers", cluster.address(1), "acks", "all");
        try (var producer = new KafkaProducer<>(producing, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < 12; i++) {
                producer.send(new ProducerRecord<>("t", i % 6, null, ("v" + i).getBytes(UTF_8)))
                        .get(Deadline.ms(), TimeUnit.MILLISECONDS);
            }
        }
    }

    @Test
    void theyFormAClusterAndWhatOneIsAskedAllKnow() throws Exception {
        String http = "127.0.0.1:" + TestPorts.reserve();
        cluster = TestCluster.unstarted(directory, 3).set(1, "chronik.http.listener=" + http);
        // Given one that waits for the others, and says so
        CompletableFuture<Void> first = CompletableFuture.runAsync(() -> cluster.start(1), Thread::startVirtualThread);
        Awaitility.await()
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(page(http, "/readyz"))
                        .isEqualTo("503 waiting to become part of a cluster: node 2 at " + cluster.internalAddress(2)
                                + ", node 3 at " + cluster.internalAddress(3) + "\n"));
        assertThat(page(http, "/livez")).isEqualTo("200 ok\n");
        assertThat(page(http, "/metrics"))
                .startsWith("200 ")
                .contains("jvm_", "chronik_quorum_connected 0.0")
                .doesNotContain("kafka_brokers");
        // When they come
        cluster.start(2, 3);
        first.join();
        assertThat(page(http, "/readyz")).isEqualTo("200 ok\n");
        for (Node node : cluster.nodes()) {
            try (Admin admin = admin(node)) {
                Awaitility.await()
                        .untilAsserted(
                                () -> assertThat(admin.describeCluster().nodes().get())
                                        .hasSize(3));
            }
        }
        assertThat(page(http, "/metrics")).contains("kafka_brokers 3.0");
        // When each node is asked to make a topic
        for (int i = 0; i < 3; i++) {
            try (Admin admin = admin(cluster.node(i + 1))) {
                String topic = "t" + i;
                admin.createTopics(List.of(new NewTopic(topic, 3, (short) 3)))
                        .all()
                        .get();
                // Then it knows it
                assertThat(partitions(admin, topic))
                        .allMatch(partition -> partition.isr().size() == 3);
            }
        }
        // When records are written
        Map<String, Object> producing = Map.of("bootstrap.servers", cluster.address(1), "acks", "all");
        try (var producer = new KafkaProducer<>(producing, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < 30; i++) {
                producer.send(new ProducerRecord<>("t" + i % 3, i % 3, null, ("v" + i).getBytes(UTF_8)))
                        .get(Deadline.ms(), TimeUnit.MILLISECONDS);
            }
        }
    }
}
