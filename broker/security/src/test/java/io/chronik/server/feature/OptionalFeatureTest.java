package io.chronik.server.feature;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.startup.StartFailure;
import io.chronik.net.RawClient;
import io.chronik.security.SecurityFeature;
import io.chronik.server.Node;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs a real node with one [FaultyFeature] for each point at which a node calls a feature.
@Tag("slow")
class OptionalFeatureTest {
    private static final List<String> OWN_WORK = List.of(
            "settings enabled configure install prepare start routes listener lane timer worker periodic".split(" "));
    private static final List<String> REQUESTS = List.of("http", "handler", "thread", "observer", "metrics", "health");
    private static final List<String> POINTS = Stream.of(OWN_WORK, REQUESTS, List.of("close", "required"))
            .flatMap(List::stream)
            .toList();

    @TempDir
    Path directory;

    private final List<TestCluster> clusters = new ArrayList<>();

    @AfterEach
    void nothingWasFatal() {
        clusters.forEach(TestCluster::close);
    }

    @Test
    void aLinkageErrorAnywhereDisablesOnlyItsFeature() throws Exception {
        try (Node node = start(POINTS.subList(0, POINTS.size() - 1), OptionalFeatureTest::failToLink)) {
            for (String point : OWN_WORK) assertDisabled(node, point, "NoClassDefFoundError: org/Engine");
            for (String point : REQUESTS) assertDisabled(node, point, "NoClassDefFoundError: org/Engine");

            assertThat(get(node, "/v1/close")).isEqualTo("200 ok");
            assertServesRecords(node);
        }
        assertThat(directory.resolve("clean-shutdown")).exists();
    }

    @Test
    void anExceptionDisablesAFeatureUnlessARequestMayHaveCausedIt() throws Exception {
        try (Node node = start(POINTS.subList(0, POINTS.size() - 1), () -> {
            throw new IllegalStateException("odd");
        })) {
            for (String point : OWN_WORK) assertDisabled(node, point, "IllegalStateException: odd");

            assertThat(get(node, "/v1/http")).startsWith("500").contains("IllegalStateException: odd");
            assertThat(send(node, "handler")).contains("IllegalStateException: odd");
            assertThat(send(node, "thread")).contains("IllegalStateException: odd");
            assertThat(send(node, "http")).isEqualTo("ok");
            String metrics = get(node, "/metrics");
            assertThat(metrics).contains("chronik_faulty_http").doesNotContain("chronik_faulty_metrics");
            for (String point : REQUESTS) assertThat(metrics).contains("failed{feature=\"" + point + "\"} 0");
            assertServesRecords(node);
        }
    }

    @Test
    void theCauseIsHiddenFromAClientThatHasNotAuthenticated() throws IOException {
        try (Node node = start(
                List.of("routes", "start"),
                OptionalFeatureTest::failToLink,
                "listeners=SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms=SCRAM-SHA-256")) {
            assertThat(get(node, "/v1/routes")).startsWith("503").doesNotContain("org/Engine");
            assertThat(get(node, "/v1/start")).startsWith("401").doesNotContain("org/Engine");
        }
    }

    @Test
    void anOperatorsMistakeStillFailsTheStart() {
        assertThatThrownBy(() -> start(List.of("configure"), () -> {
                    throw new ConfigProblem("use another address");
                }))
                .isInstanceOf(StartFailure.class)
                .hasMessage("use another address");
    }

    @Test
    void anErrorInARequiredFeatureFailsTheStartAndClosesTheNode() {
        assertThatThrownBy(() -> start(List.of("required"), OptionalFeatureTest::failToLink))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("NoClassDefFoundError: org/Engine");
        assertThat(directory.resolve("clean-shutdown")).exists();
    }

    private static void failToLink() {
        throw new NoClassDefFoundError("org/Engine");
    }

    private static void assertDisabled(Node node, String point, String cause) {
        String message = "the feature " + point + " has failed and is disabled on this node: java.lang." + cause;
        await().pollDelay(Duration.ZERO).untilAsserted(() -> {
            String findings = node.context().node().health().findings().toString();
            String metrics = get(node, "/metrics");
            String http = get(node, "/v1/" + point);
            assertThat(List.of(findings, http, send(node, point))).allMatch(text -> text.contains(message));
            assertThat(http).startsWith("503");
            assertThat(metrics).contains("chronik_feature_failed{feature=\"" + point + "\"} 1");
        });
    }

    private static void assertServesRecords(Node node) throws Exception {
        assertThat(get(node, "/readyz")).startsWith("200");
        Map<String, Object> properties =
                Map.of("bootstrap.servers", "127.0.0.1:" + port(node), "enable.idempotence", false);
        try (var producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            assertThat(producer.send(new ProducerRecord<>("t", "tea")).get().offset())
                    .isZero();
        }
    }

    private Node start(List<String> points, Runnable fault, String... more) {
        List<Feature> all = new ArrayList<>(List.of(new SecurityFeature()));
        for (String point : points) all.add(new FaultyFeature(point, tag(point), fault));
        TestCluster cluster =
                TestCluster.unstarted(directory, 1, "log.dirs=" + directory, "chronik.http.listener=127.0.0.1:0");
        clusters.add(cluster);
        cluster.set(more).start(1, Features.of(all));
        return cluster.node(1);
    }

    private static int tag(String point) {
        return 20_000 + POINTS.indexOf(point);
    }

    private static int port(Node node) {
        return node.ports().values().iterator().next();
    }

    /// Returns the message of the response.
    private static String send(Node node, String point) throws IOException {
        var data = new DescribeClusterRequestData();
        data.unknownTaggedFields().add(new RawTaggedField(tag(point), new byte[1]));
        var request = new DescribeClusterRequest(data, (short) 0);
        try (RawClient client = new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port(node)))) {
            var response = (DescribeClusterResponse) client.send(request, 1).receive(request, 1);
            return String.valueOf(response.data().errorMessage());
        }
    }

    /// Returns the status and the body.
    private static String get(Node node, String path) throws IOException {
        URI uri = URI.create("http://" + node.httpAddress().orElseThrow() + path);
        var connection = (HttpURLConnection) uri.toURL().openConnection();
        int status = connection.getResponseCode();
        try (InputStream body = status == 200 ? connection.getInputStream() : connection.getErrorStream()) {
            return status + " " + new String(body.readAllBytes(), UTF_8);
        }
    }
}
