package io.chronik.it.registry;

import static io.chronik.it.cluster.ClusterProcess.await;
import static io.chronik.it.registry.RegistryHttp.MEDIA_TYPE;
import static io.chronik.it.registry.RegistryHttp.TOPIC;
import static io.chronik.it.registry.RegistryHttp.schema;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Ports;
import io.chronik.it.registry.RegistryHttp.Reply;
import io.chronik.schemas.protocol.RegistryRequest;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The schema registry of a single node: its HTTP conventions, its topic, and its limits.
@Tag("node")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RegistryNodeTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static NodeProcess node;

    private static final String OWN_PORT = "127.0.0.1:" + Ports.free(1);

    private static final ConfigResource TOPIC_CONFIG = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);

    private final RegistryHttp registry = RegistryHttp.at(node.httpAddress());

    @BeforeAll
    static void start() {
        node = Nodes.quick(NodeProcess.in(directory))
                .set("chronik.registry.listener", OWN_PORT)
                .set("chronik.registry.compatibility", "FULL")
                .set("chronik.console", "off")
                .start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void bothPortsAndTheKafkaProtocolServeTheSameRegistry() {
        int id = RegistryHttp.at(OWN_PORT).idOf("dir%2F%C3%A9+x.proto", schema(1));

        assertThat(registry.get("/schemas/ids/" + id + "/subjects").ok()).hasToString("[\"dir/é+x.proto\"]");
        try (var connection = new RegistryConnection(
                Map.of("bootstrap.servers", "127.0.0.1:" + Ports.free(1) + "," + node.bootstrap()))) {
            assertThat(connection
                            .send(RegistryRequest.of("GET", "subjects", "dir/é+x.proto", "versions"))
                            .body())
                    .isEqualTo("[1]");
        }
        assertThat(registry.get("/config").ok().path("compatibilityLevel").asText())
                .isEqualTo("FULL");
        assertThat(registry.with("Accept", MEDIA_TYPE).get("/").ok()).isEmpty();
        assertThat(registry.get("/metrics").body()).contains("chronik_registry_subjects ");
        assertThat(RegistryHttp.at(OWN_PORT).get("/metrics").errorCode()).isEqualTo(404);
    }

    @Test
    void everyErrorHasTheRegistrysFormat() throws IOException {
        assertError(registry.get("/subjects/metrics/versions"), 404, 40401);
        assertError(registry.get("/subjects/%FF/versions"), 400, 400);
        assertError(registry.send("PATCH", "/subjects", ""), 405, 405);
        assertError(registry.with("Content-Type", "text/plain").register("plain", schema(2)), 415, 415);
        assertThat(raw("POST /subjects/big/versions HTTP/1.0\r\nContent-Length: 5000000"))
                .contains(" 413 ", "\"error_code\":413");
    }

    @Test
    void programsMayUseAnyHostNameButWebPagesMayNot() throws IOException {
        String get = "GET /subjects HTTP/1.0\r\nHost: registry.example:8081";

        assertThat(raw(get)).startsWith("HTTP/1.1 200");
        assertThat(raw(get + "\r\nUser-Agent: Mozilla/5.0")).startsWith("HTTP/1.1 403");
        assertError(registry.with("Origin", "https://other.example").register("forged", schema(3)), 403, 403);
    }

    @Test
    void aRestartAfterCompactionKeepsSchemasAndReusesNoId() {
        // Given
        int kept = registry.idOf("kept", schema(4));
        int deleted = registry.idOf("deleted", schema(5));
        registry.deletePermanently("deleted");
        alter(TOPIC_CONFIG, Map.of("segment.ms", "1", "min.cleanable.dirty.ratio", "0", "delete.retention.ms", "0"));
        await("the deleted subject is compacted away").until(() -> {
            registry.send("PUT", "/config/kept", "{\"compatibility\":\"NONE\"}").ok();
            registry.send("DELETE", "/config/kept", "").ok();
            return !topicContents().contains("\"f5\"");
        });

        // When
        node.kill();
        node.start();

        // Then
        assertThat(registry.get("/schemas/ids/" + kept).ok().path("schema").asText())
                .isEqualTo(schema(4));
        assertError(registry.get("/schemas/ids/" + deleted), 404, 40403);
        assertThat(registry.idOf("new", schema(6))).isGreaterThan(deleted);
    }

    @Test
    @Order(1)
    void onlyAValidChangeCreatesTheTopic() {
        assertError(registry.get("/schemas/ids/1"), 404, 40403);
        assertError(registry.register("invalid", "{"), 422, 42201);

        try (Admin admin = Clients.admin(node)) {
            assertThat(Clients.get(admin.listTopics(new ListTopicsOptions().listInternal(true))
                            .names()))
                    .doesNotContain(TOPIC);
        }
    }

    @Test
    void clientsCanNeitherWriteToTheTopicNorDeleteFromIt() {
        registry.idOf("protected", schema(9));

        try (KafkaProducer<String, String> producer = Clients.producer(node, "client.id", "__admin_client");
                Admin admin = Clients.admin(node)) {
            assertThatThrownBy(() -> Clients.get(producer.send(new ProducerRecord<>(TOPIC, "key", "value"))))
                    .hasStackTraceContaining("InvalidTopicException");
            assertThatThrownBy(
                            () -> Clients.get(admin.deleteTopics(List.of(TOPIC)).all()))
                    .hasStackTraceContaining("cannot be deleted");
            assertThatThrownBy(() -> Clients.get(
                            admin.deleteRecords(Map.of(new TopicPartition(TOPIC, 0), RecordsToDelete.beforeOffset(1)))
                                    .all()))
                    .hasStackTraceContaining("InvalidTopicException");
        }
        assertThatThrownBy(() -> alter(TOPIC_CONFIG, Map.of("cleanup.policy", "delete")))
                .hasStackTraceContaining("must have cleanup.policy=compact");
    }

    @Test
    void atTheMemoryLimitRegistrationsFailAndDeletionsWork() {
        String setting = "chronik.memory.schemas.percent";
        ConfigResource cluster = new ConfigResource(ConfigResource.Type.BROKER, "");
        registry.idOf("small", schema(10));
        alter(cluster, Map.of(setting, "0"));
        try {
            AtomicInteger number = new AtomicInteger(1_000);
            Reply rejected = await("the limit")
                    .until(
                            () -> registry.register("more", schema(number.incrementAndGet())),
                            reply -> reply.status() != 200);

            assertError(rejected, 422, 422);
            assertThat(rejected.body()).contains(setting);
            registry.deletePermanently("small");
        } finally {
            alter(cluster, Map.of(setting, "10"));
            await("room").until(() -> registry.register("room", schema(11)).status() == 200);
        }
    }

    private static void assertError(Reply reply, int status, int errorCode) {
        assertThat(List.of(reply.status(), reply.errorCode(), reply.type()))
                .as(reply.body())
                .containsExactly(status, errorCode, MEDIA_TYPE);
    }

    private static void alter(ConfigResource resource, Map<String, String> configs) {
        List<AlterConfigOp> changes = configs.entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        try (Admin admin = Clients.admin(node)) {
            Clients.get(admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
        }
    }

    private static String topicContents() {
        StringBuilder contents = new StringBuilder();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(node)) {
            Clients.readAll(consumer, TOPIC, record -> contents.append(record.value()));
        }
        return contents.toString();
    }

    /// For headers that the JDK's client does not send.
    private static String raw(String head) throws IOException {
        try (Socket socket = new Socket(node.host(), node.httpPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write((head + "\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
