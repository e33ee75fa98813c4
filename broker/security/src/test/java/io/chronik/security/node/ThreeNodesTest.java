package io.chronik.security.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.TestPorts;
import io.chronik.server.Node;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Three nodes in one process: they find each other, agree, and replicate.
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
class ThreeNodesTest {
    private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
    private final List<Node> nodes = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        nodes.parallelStream().forEach(Node::close);
        assertThat(fatal).isEmpty();
    }

    private NodeConfig config(int id, List<Integer> internalPorts) {
        return config(id, internalPorts, "off");
    }

    private NodeConfig config(int id, List<Integer> internalPorts, String http) {
        String founders = IntStream.rangeClosed(1, internalPorts.size())
                .mapToObj(node -> node + "@127.0.0.1:" + internalPorts.get(node - 1))
                .collect(Collectors.joining(","));
        return config(id, internalPorts.get(id - 1), http, "controller.quorum.voters=" + founders);
    }

    private NodeConfig config(int id, int internalPort, String http, String peers) {
        List<String> settings = List.of(
                "node.id=" + id,
                "log.dirs=" + directory.resolve("node-" + id),
                "listeners=PLAINTEXT://127.0.0.1:" + TestPorts.reserve(),
                "chronik.internal.listener=127.0.0.1:" + internalPort,
                "chronik.http.listener=" + http,
                "chronik.sentinel.enable=false", // The process is the tests', not a node's.
                peers);
        return new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), settings, StartFlags.NONE);
    }

    private void start(List<NodeConfig> configs) {
        awaitStarted(configs.stream().map(this::starting).toList());
    }

    private CompletableFuture<Node> starting(NodeConfig config) {
        return CompletableFuture.supplyAsync(
                () -> Node.start(config, fatal::add),
                task -> Thread.ofPlatform().start(task));
    }

    private void awaitStarted(List<CompletableFuture<Node>> starting) {
        for (CompletableFuture<Node> node : starting)
            nodes.add(node.orTimeout(60, TimeUnit.SECONDS).join());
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
        List<Integer> ports = TestPorts.reserve(3);
        List<NodeConfig> configs = List.of(config(1, ports), config(2, ports), config(3, ports));
        start(configs);
        try (Admin admin = admin(nodes.get(0))) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(20))
                    .untilAsserted(() ->
                            assertThat(admin.describeCluster().nodes().get()).hasSize(3));
            admin.createTopics(List.of(new NewTopic("t", 6, (short) 3))).all().get();
            awaitVoters(admin);
            // When
            nodes.remove(2).close();
            // Then
            assertThat(partitions(admin, "t"))
                    .allMatch(partition ->
                            partition.leader() != null && partition.leader().id() != 3);
            write();
            // When
            start(List.of(configs.get(2)));
            // Then
            Awaitility.await()
                    .atMost(Duration.ofSeconds(20))
                    .untilAsserted(() -> assertThat(partitions(admin, "t"))
                            .allMatch(partition -> partition.isr().size() == 3));
        }
    }

    @Test
    void newNodesThatListEachOtherFormOneClusterAndALaterOneJoinsIt() throws Exception {
        // Given
        List<Integer> ports = TestPorts.reserve(4);
        String servers =
                ports.stream().limit(3).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        List<NodeConfig> configs = IntStream.rangeClosed(1, 4)
                .mapToObj(id -> config(id, ports.get(id - 1), "off", "controller.quorum.bootstrap.servers=" + servers))
                .toList();

        // When
        start(configs.subList(0, 3));
        start(configs.subList(3, 4));

        // Then
        try (Admin admin = admin(nodes.getLast())) {
            awaitVoters(admin);
            assertThat(admin.describeCluster().nodes().get()).hasSize(4);
        }
    }

    @Test
    void eachNodesOwnSettingsChangeWhoeverControls() throws Exception {
        List<Integer> ports = TestPorts.reserve(3);
        start(List.of(config(1, ports), config(2, ports), config(3, ports)));
        try (Admin admin = admin(nodes.get(0))) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(20))
                    .untilAsserted(() ->
                            assertThat(admin.describeCluster().nodes().get()).hasSize(3));
            for (String node : List.of("1", "2", "3")) {
                ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, node);
                ConfigEntry drain = new ConfigEntry("chronik.node.drain", "true");
                // When
                admin.incrementalAlterConfigs(
                                Map.of(resource, List.of(new AlterConfigOp(drain, AlterConfigOp.OpType.SET))))
                        .all()
                        .get(20, TimeUnit.SECONDS);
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
                .atMost(Duration.ofSeconds(20))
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
        Map<String, Object> producing =
                Map.of("bootstrap.servers", "127.0.0.1:" + nodes.get(0).ports().get("PLAINTEXT"), "acks", "all");
        try (var producer = new KafkaProducer<>(producing, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < 12; i++) {
                producer.send(new ProducerRecord<>("t", i % 6, null, ("v" + i).getBytes(UTF_8)))
                        .get(20, TimeUnit.SECONDS);
            }
        }
    }

    @Test
    void theyFormAClusterAndWhatOneIsAskedAllKnow() throws Exception {
        List<Integer> free = TestPorts.reserve(4);
        List<Integer> ports = free.subList(0, 3);
        String http = "127.0.0.1:" + free.get(3);
        // Given one that waits for the others, and says so
        CompletableFuture<Node> first = starting(config(1, ports, http));
        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(page(http, "/readyz"))
                        .isEqualTo("503 waiting to become part of a cluster: node 2 at 127.0.0.1:" + ports.get(1)
                                + ", node 3 at 127.0.0.1:" + ports.get(2) + "\n"));
        assertThat(page(http, "/livez")).isEqualTo("200 ok\n");
        assertThat(page(http, "/metrics")).startsWith("200 ").contains("jvm_").doesNotContain("kafka_brokers");
        // When they come
        awaitStarted(List.of(first, starting(config(2, ports)), starting(config(3, ports))));
        assertThat(page(http, "/readyz")).isEqualTo("200 ok\n");
        for (Node node : nodes) {
            try (Admin admin = admin(node)) {
                Awaitility.await()
                        .atMost(Duration.ofSeconds(20))
                        .untilAsserted(
                                () -> assertThat(admin.describeCluster().nodes().get())
                                        .hasSize(3));
            }
        }
        assertThat(page(http, "/metrics")).contains("kafka_brokers 3.0");
        // When each node is asked to make a topic
        for (int i = 0; i < 3; i++) {
            try (Admin admin = admin(nodes.get(i))) {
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
        Map<String, Object> producing =
                Map.of("bootstrap.servers", "127.0.0.1:" + nodes.get(0).ports().get("PLAINTEXT"), "acks", "all");
        try (var producer = new KafkaProducer<>(producing, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < 30; i++) {
                producer.send(new ProducerRecord<>("t" + i % 3, i % 3, null, ("v" + i).getBytes(UTF_8)))
                        .get(20, TimeUnit.SECONDS);
            }
        }
    }
}
