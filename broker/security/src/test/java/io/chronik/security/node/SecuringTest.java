package io.chronik.security.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.harness.Deadline;
import io.chronik.server.TestCluster;
import io.chronik.tls.TestCa;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A cluster that runs becomes a secured one: by its settings alone, on the ports that it has.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class SecuringTest {
    private static final ConfigResource ALL_NODES = new ConfigResource(ConfigResource.Type.BROKER, "");

    @TempDir
    Path directory;

    @SuppressWarnings("NullAway.Init")
    private TestCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    private void start(int count, String... more) {
        cluster = TestCluster.unstarted(directory, count, more);
        cluster.set("controller.quorum.voters=" + cluster.voters()).start();
    }

    private Map<String, Object> plain() {
        String bootstrap = cluster.nodes().stream()
                .map(node -> "localhost:" + node.ports().get("PLAINTEXT"))
                .collect(Collectors.joining(","));
        return new HashMap<>(
                Map.of("bootstrap.servers", bootstrap, "default.api.timeout.ms", 20_000, "request.timeout.ms", 10_000));
    }

    private Map<String, Object> encrypted(TestCa authority) throws Exception {
        Map<String, Object> settings = plain();
        settings.put("security.protocol", "SSL");
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.certificates", TestCa.pem(authority.certificate()));
        return settings;
    }

    private static void set(Admin admin, ConfigResource resource, String name, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        resource, List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
                .all()
                .get(Deadline.ms(), TimeUnit.MILLISECONDS);
    }

    private static ConfigResource node(int id) {
        return new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(id));
    }

    private static String requestOf(Admin admin, int id) throws Exception {
        var settings = admin.describeConfigs(List.of(node(id))).all().get(Deadline.ms(), TimeUnit.MILLISECONDS);
        return Objects.requireNonNull(settings.get(node(id)))
                .get("chronik.tls.request")
                .value();
    }

    /// Every replica must answer for it, so it goes over all connections between nodes.
    private static void produce(Map<String, Object> client) throws Exception {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("acks", "all");
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("records", new byte[100])).get(Deadline.ms(), TimeUnit.MILLISECONDS);
        }
    }

    private static void give(Admin admin, TestCa authority, int count) throws Exception {
        set(admin, ALL_NODES, "chronik.tls.authorities", TestCa.pem(authority.certificate()));
        for (int id = 1; id <= count; id++)
            set(admin, node(id), "chronik.tls.certificate", authority.sign(requestOf(admin, id)));
    }

    @Test
    void threeNodesGoFromOpenToTlsOnlyAndComeBackAfterARestart() throws Exception {
        // Given
        start(3);
        TestCa authority = new TestCa();
        try (Admin admin = Admin.create(plain())) {
            admin.createTopics(
                            List.of(new NewTopic("records", 3, (short) 3).configs(Map.of("min.insync.replicas", "3"))))
                    .all()
                    .get(Deadline.ms(), TimeUnit.MILLISECONDS);
            give(admin, authority, 3);

            // When both are taken
            set(admin, ALL_NODES, "chronik.security", "optional");
            Awaitility.await().ignoreExceptions().until(() -> {
                produce(encrypted(authority));
                return true;
            });
            produce(plain());

            // When nothing but TLS is taken
            set(admin, ALL_NODES, "chronik.security", "required");
        }

        // Then
        Awaitility.await().untilAsserted(() -> assertThat(plainClientGetsIn()).isFalse());
        produce(encrypted(authority));

        // And a node finds the others again, that take nothing else
        cluster.stop(3);
        cluster.start(3);
        produce(encrypted(authority));
    }

    private boolean plainClientGetsIn() {
        Map<String, Object> client = plain();
        client.put("default.api.timeout.ms", 1_000);
        client.put("request.timeout.ms", 500);
        try (Admin admin = Admin.create(client)) {
            admin.describeCluster().nodes().get();
            return true;
        } catch (ExecutionException | InterruptedException refused) {
            return false;
        }
    }

    @Test
    void httpFollowsOnThePortThatItHas() throws Exception {
        // Given
        start(1, "chronik.http.listener=127.0.0.1:0");
        TestCa authority = new TestCa();
        try (WebClient early = new WebClient(authority);
                Admin admin = Admin.create(plain())) {
            assertThat(early.status("http", httpPort())).isEqualTo(200);
            assertThat(WebClient.statusOfNew("https", httpPort(), authority)).isEqualTo(WebClient.NO_ANSWER);

            // When both are taken
            give(admin, authority, 1);
            set(admin, ALL_NODES, "chronik.security", "optional");

            // Then
            await().until(() -> WebClient.statusOfNew("https", httpPort(), authority) == 200);
            assertThat(WebClient.statusOfNew("http", httpPort(), authority)).isEqualTo(200);
            assertThat(WebClient.statusOfNew("https", httpPort(), new TestCa())).isEqualTo(WebClient.NO_ANSWER);

            // When nothing but TLS is taken, also from who has been connected for long
            set(admin, ALL_NODES, "chronik.security", "required");
            await().until(() -> early.status("http", httpPort()) == 400);
            assertThat(WebClient.statusOfNew("http", httpPort(), authority)).isEqualTo(400);
            assertThat(WebClient.statusOfNew("https", httpPort(), authority)).isEqualTo(200);
        }

        // And after a restart, with another authority
        cluster.stop(1);
        cluster.start(1);
        assertThat(WebClient.statusOfNew("http", httpPort(), authority)).isEqualTo(400);
        TestCa next = new TestCa();
        try (Admin admin = Admin.create(encrypted(authority))) {
            give(admin, next, 1);
        }
        await().until(() -> WebClient.statusOfNew("https", httpPort(), next) == 200);
        assertThat(WebClient.statusOfNew("https", httpPort(), authority)).isEqualTo(WebClient.NO_ANSWER);

        // When it is taken back
        try (Admin admin = Admin.create(encrypted(next))) {
            set(admin, ALL_NODES, "chronik.security", "off");
        }
        await().until(() -> WebClient.statusOfNew("http", httpPort(), next) == 200);
        assertThat(WebClient.statusOfNew("https", httpPort(), next)).isEqualTo(WebClient.NO_ANSWER);
    }

    /// What changes does so while other tests use the processors.
    private static ConditionFactory await() {
        return Awaitility.await();
    }

    private int httpPort() {
        return cluster.node(1).httpAddress().orElseThrow().port();
    }

    @Test
    void nodesTalkTlsWithFilesOfTheirOwnFromTheStart() throws Exception {
        // Given
        TestCa authority = new TestCa();
        Path keys = authority.issue("CN=nodes").writePem(directory.resolve("nodes.pem"));
        Path trusted = authority.writeStore(directory.resolve("trusted.p12"), "PKCS12", "secret");

        // When
        start(
                2,
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:SSL",
                "listener.name.controller.ssl.keystore.location=" + keys,
                "listener.name.controller.ssl.truststore.location=" + trusted,
                "listener.name.controller.ssl.truststore.password=secret");

        // Then
        produce(plain());
        int internal = cluster.internalPort(1);
        try (SSLSocket stranger = new TestCa().connect(internal, null)) {
            assertThatThrownBy(stranger::startHandshake).hasMessageContaining("certif");
        }
    }

    @Test
    void nobodyIsShutOutByMistake() throws Exception {
        start(1);
        try (Admin admin = Admin.create(plain())) {
            assertThatThrownBy(() -> set(admin, ALL_NODES, "chronik.security", "required"))
                    .hasMessageContaining("nodes [1] have no certificate and would be locked out");
            assertThatThrownBy(() -> set(admin, node(1), "chronik.security", "optional"))
                    .hasMessageContaining("the same for all nodes");
            assertThat(requestOf(admin, 1)).isNull();
        }
    }
}
