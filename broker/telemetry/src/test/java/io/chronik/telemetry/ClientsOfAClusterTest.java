package io.chronik.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientInfo.ErrorCount;
import io.chronik.admin.client.ClientInfo.PushedMetric;
import io.chronik.admin.client.ClientInfo.Role;
import io.chronik.admin.client.ClientInfo.TopicUse;
import io.chronik.admin.client.ClientListing;
import io.chronik.admin.client.ClientQuery;
import io.chronik.net.RawClient;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.server.Node;
import io.chronik.server.TestCluster;
import io.chronik.telemetry.payload.Otlp;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.GetTelemetrySubscriptionsRequest;
import org.apache.kafka.common.requests.GetTelemetrySubscriptionsResponse;
import org.apache.kafka.common.requests.PushTelemetryRequest;
import org.apache.kafka.common.requests.PushTelemetryResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two real nodes in the test's process. Every query goes to the first.
@Tag("slow")
class ClientsOfAClusterTest {
    private static final int MAX_SERIES = 100;

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = new TestCluster(
                directory,
                2,
                "broker.session.timeout.ms=30000",
                "controller.quorum.fetch.timeout.ms=15000",
                "chronik.http.listener=127.0.0.1:0",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found=true",
                "chronik.telemetry.default.interval.ms=200",
                "chronik.telemetry.prometheus.max.series=" + MAX_SERIES);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aProducerIsListedOnceWithWhatEachNodeHasSeen() {
        createTopic("orders", Map.of(0, List.of(1), 1, List.of(2)));
        try (var producer = producer("billing", true)) {
            eventually(() -> {
                // When
                AdminResults.await(producer.send(new ProducerRecord<>("orders", 0, "k", "v".repeat(1_000))));
                AdminResults.await(producer.send(new ProducerRecord<>("orders", 1, "k", "v".repeat(1_000))));

                // Then
                ClientInfo client = described("billing");
                assertThat(client.software()).isEqualTo("apache-kafka-java");
                assertThat(client.nodes()).containsExactly(1, 2);
                assertThat(client.topics())
                        .extracting(TopicUse::topic, TopicUse::role)
                        .containsExactly(tuple("orders", Role.produce));
                assertThat(client.topics().getFirst().sizeBytes()).isGreaterThan(2_000);
                assertThat(client.produceLatency()).isPresent();
                assertThat(client.reported().orElseThrow().latency()).isPresent();
            });
        }
    }

    @Test
    void aClientWithoutTelemetryIsListedWithItsErrors() {
        createTopic("small", Map.of(0, List.of(2)));
        try (var producer = producer("silent", false)) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("small", "v".repeat(20_000)))
                            .get())
                    .hasMessageContaining("RecordTooLarge");
        }

        eventually(() -> {
            var byTopic = new ClientQuery(Optional.of("JAVA"), Optional.of("small"), Optional.empty());
            ClientInfo client = ask(byTopic).clients().getFirst();
            assertThat(client.clientId()).isEqualTo("silent");
            assertThat(client.connections()).isZero();
            assertThat(client.reported()).isEmpty();
            assertThat(client.errors())
                    .extracting(ErrorCount::api, ErrorCount::error, ErrorCount::count)
                    .contains(tuple("Produce", "MESSAGE_TOO_LARGE", 1L));
        });
    }

    @Test
    void theListNeedsAPermissionAndHidesTopics() throws IOException {
        // Given
        createTopic("secret", Map.of(0, List.of(2)));
        try (var producer = producer("spy", false);
                RawClient client = connect(cluster.node(2))) {
            AdminResults.await(producer.send(new ProducerRecord<>("secret", "v")));
            AbstractRequest push =
                    push(client, Otlp.gauge("of.secret", 1, "topic", "secret"), Otlp.gauge("of.nothing", 1));
            client.send(push, 2).receive(push, 2);
        }

        // When
        AclBinding hiddenTopic = denyDescribe(ResourceType.TOPIC, "secret");

        // Then
        eventually(() -> assertThat(described("spy").topics()).isEmpty());
        eventually(() -> assertThat(ask(ClientQuery.byId("test")).clients())
                .flatExtracting(ClientInfo::metrics)
                .extracting(PushedMetric::name)
                .contains("of.nothing")
                .doesNotContain("of.secret"));
        assertThatThrownBy(() -> ask(new ClientQuery(Optional.empty(), Optional.of("secret"), Optional.empty())))
                .hasCauseInstanceOf(TopicAuthorizationException.class);
        AclBinding hiddenCluster = denyDescribe(ResourceType.CLUSTER, "kafka-cluster");
        try (Admin admin = nodeAdmin()) {
            try {
                eventually(() -> assertThatThrownBy(() -> ask(ClientQuery.ALL))
                        .hasCauseInstanceOf(ClusterAuthorizationException.class));
            } finally {
                AdminResults.await(admin.deleteAcls(List.of(hiddenTopic.toFilter(), hiddenCluster.toFilter()))
                        .all());
            }
        }
        eventually(() -> assertThat(described("spy").topics()).hasSize(1));
    }

    @Test
    void theLastPushOfAClientDoesNotWaitForItsFetch() throws IOException {
        createTopic("quiet", Map.of(0, List.of(1)));
        var topic = new FetchRequestData.FetchTopic()
                .setTopic("quiet")
                .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(1_000)));
        var fetch = new FetchRequest(
                new FetchRequestData().setMaxWaitMs(60_000).setMinBytes(1).setTopics(List.of(topic)), (short) 12);
        try (RawClient client = connect(cluster.node(1))) {
            PushTelemetryRequest last = push(client, Otlp.gauge("last", 1));
            last.data().setTerminating(true);

            client.send(fetch, 2).send(last, 3);

            assertThat(client.receive(fetch, 2).errorCounts()).containsOnlyKeys(Errors.NONE);
            assertThat(((PushTelemetryResponse) client.receive(last, 3)).error())
                    .isEqualTo(Errors.NONE);
        }
    }

    @Test
    void prometheusGetsABoundedNumberOfSeriesWithClientsTextEscaped() throws IOException {
        // Given
        Metric[] many = IntStream.range(0, 3 * MAX_SERIES)
                .mapToObj(i -> Otlp.gauge("x\"} 1\nforged_metric " + i, i))
                .toArray(Metric[]::new);
        try (RawClient client = connect(cluster.node(1));
                var producer = producer("modest", false)) {
            producer.partitionsFor("quiet-too");
            AbstractRequest push = push(client, many);
            client.send(push, 2).receive(push, 2);

            // When
            List<String> lines = scrape(cluster.node(1));

            // Then
            assertThat(lines)
                    .filteredOn(line -> line.startsWith("chronik_client_"))
                    .hasSizeBetween(MAX_SERIES / 2, MAX_SERIES);
            assertThat(lines)
                    .noneMatch(line -> line.startsWith("forged_metric"))
                    .anyMatch(line -> line.startsWith("chronik_client_connections{client_id=\"modest\""))
                    .anyMatch(line -> line.matches("chronik_telemetry_omitted_series [1-9].*"));
        }
    }

    private static PushTelemetryRequest push(RawClient client, Metric... metrics) throws IOException {
        var subscribe = new GetTelemetrySubscriptionsRequest(new GetTelemetrySubscriptionsRequestData(), (short) 0);
        var subscription =
                ((GetTelemetrySubscriptionsResponse) client.send(subscribe, 1).receive(subscribe, 1)).data();
        return new PushTelemetryRequest(
                new PushTelemetryRequestData()
                        .setClientInstanceId(subscription.clientInstanceId())
                        .setSubscriptionId(subscription.subscriptionId())
                        .setMetrics(ByteBuffer.wrap(Otlp.of(metrics))),
                (short) 0);
    }

    private static void createTopic(String name, Map<Integer, List<Integer>> replicas) {
        try (Admin admin = nodeAdmin()) {
            NewTopic topic = new NewTopic(name, replicas).configs(Map.of("max.message.bytes", "10000"));
            AdminResults.await(admin.createTopics(List.of(topic)).all());
        }
        eventually(() -> assertThat(cluster.nodes())
                .allMatch(node -> node.context().image().topic(name).isPresent()));
    }

    private static AclBinding denyDescribe(ResourceType type, String name) {
        var acl = new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.DESCRIBE, AclPermissionType.DENY));
        try (Admin admin = nodeAdmin()) {
            AdminResults.await(admin.createAcls(List.of(acl)).all());
        }
        return acl;
    }

    private static Admin nodeAdmin() {
        return Admin.create(cluster.node(1).context().clientProperties());
    }

    private static KafkaProducer<String, String> producer(String clientId, boolean pushes) {
        Map<String, Object> properties = Map.of(
                "bootstrap.servers",
                bootstrap(),
                "client.id",
                clientId,
                "enable.metrics.push",
                pushes,
                "enable.idempotence",
                false);
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    private static ClientInfo described(String clientId) {
        List<ClientInfo> clients = ask(ClientQuery.byId(clientId)).clients();
        assertThat(clients).hasSize(1);
        return clients.getFirst();
    }

    private static ClientListing ask(ClientQuery query) {
        try (ExtensionClient client = new ExtensionClient(Map.of("bootstrap.servers", bootstrap()))) {
            return client.send(ClientQuery.extension(), query);
        }
    }

    private static List<String> scrape(Node node) throws IOException {
        URI page = URI.create("http://" + node.httpAddress().orElseThrow() + "/metrics");
        try (InputStream body = page.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    private static String bootstrap() {
        return "127.0.0.1:" + port(cluster.node(1));
    }

    private static RawClient connect(Node node) throws IOException {
        RawClient client = new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port(node)));
        client.socket().setSoTimeout(30_000);
        return client;
    }

    private static int port(Node node) {
        return node.ports().values().iterator().next();
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }
}
