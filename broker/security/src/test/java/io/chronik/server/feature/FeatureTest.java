package io.chronik.server.feature;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.chronik.api.HealthChecks;
import io.chronik.host.config.ConfigProblem;
import io.chronik.host.startup.StartFailure;
import io.chronik.net.RawClient;
import io.chronik.security.SecurityFeature;
import io.chronik.server.Node;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AlterReplicaLogDirsRequest;
import org.apache.kafka.common.requests.AlterReplicaLogDirsResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs real nodes with a [ProbeFeature]. It lives in this module because no node starts without a security
/// provider.
class FeatureTest {
    @TempDir
    Path directory;

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<TestCluster> clusters = new ArrayList<>();

    @AfterEach
    void nothingWasFatal() {
        clusters.forEach(TestCluster::close);
    }

    @Test
    void phasesRunInOrderAndAreUndoneInReverse() {
        start(cluster(), probe("b"), probe("a")).close();

        assertThat(events)
                .containsExactly(
                        "configure a",
                        "configure b",
                        "install a",
                        "install b",
                        "start a",
                        "start b",
                        "undo start b",
                        "undo start a",
                        "undo install b",
                        "undo install a",
                        "undo configure b",
                        "undo configure a");
    }

    @Test
    void aFailedStartUndoesWhatWasDoneAndReleasesTheDataDirectory() {
        // When
        assertThatThrownBy(() -> start(cluster(), probe("a"), probe("b").failingIn("install"), probe("c")))
                .isInstanceOf(StartFailure.class)
                .hasMessage("b cannot install");

        // Then
        assertThat(events)
                .containsExactly(
                        "configure a",
                        "configure b",
                        "configure c",
                        "install a",
                        "install b",
                        "undo install b",
                        "undo install a",
                        "undo configure c",
                        "undo configure b",
                        "undo configure a");
        start(cluster()).close();
    }

    @Test
    void aDisabledFeatureIsNeverCalled() {
        start(cluster(ProbeFeature.SETTING + "=0"), probe("a")).close();

        assertThat(events).isEmpty();
    }

    @Test
    void aNodeWithoutASecurityProviderDoesNotStart() {
        Features features = Features.of(List.of(probe("a")));

        assertThatThrownBy(() -> cluster().start(1, features))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("exactly one security provider");
        assertThat(events).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aRequestIsAdvertisedAndItsFirstUseBuildsTheCoordinator() throws IOException {
        try (Node node =
                        start(cluster(ProbeFeature.SETTING + "=123"), probe("a").contributing());
                RawClient client = connect(node)) {
            assertThat(client.ping().apiVersion(ApiKeys.ALTER_REPLICA_LOG_DIRS.id))
                    .isNotNull();
            assertThat(events).doesNotContain("coordinator built", "topic exists");

            assertThat(send(client).throttleTimeMs()).isEqualTo(123);

            await().untilAsserted(() -> assertThat(events).contains("topic exists", "load 0"));
        }
        assertThat(events).containsOnlyOnce("coordinator built", "coordinator shut down");

        // After a restart, the existing topic is reason enough.
        events.clear();
        try (var _ = start(cluster(), probe("a").contributing())) {
            await().untilAsserted(() -> assertThat(events).contains("load 0"));
        }
    }

    @Test
    void aRequestThatTheAclsDenyNeverReachesItsHandler() throws IOException {
        TestCluster secured = cluster("authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        try (Node node = start(secured, probe("a").contributing());
                RawClient client = connect(node)) {
            assertThat(new AlterReplicaLogDirsResponse(send(client)).errorCounts())
                    .containsOnlyKeys(Errors.CLUSTER_AUTHORIZATION_FAILED);
            assertThat(events).doesNotContain("coordinator built");
        }
    }

    @Test
    void routesMetricsSettingsAndHealthFindingsAreServed() throws Exception {
        ConfigResource self = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (Node node = start(
                        cluster("chronik.http.listener=127.0.0.1:0"), probe("a").contributing());
                Admin admin = Admin.create(node.context().clientProperties())) {
            Config described = requireNonNull(
                    admin.describeConfigs(List.of(self)).all().get().get(self));

            assertThat(get(node, "/probe")).isEqualTo("hello");
            assertThat(get(node, "/metrics")).contains("\nchronik_probe 7.0\n");
            assertThat(described.get(ProbeFeature.SETTING).value()).isEqualTo("1000");
            assertThat(described.get(HealthChecks.SETTING).value()).isEqualTo("the probe is overheating");
        }
    }

    @Test
    void aFeaturesSettingIsValidated() {
        assertThatThrownBy(() -> start(cluster(ProbeFeature.SETTING + "=-1")))
                .isInstanceOf(ConfigProblem.class)
                .hasMessageContaining("must be at least 0");
    }

    private ProbeFeature probe(String name) {
        return new ProbeFeature(name, events);
    }

    private TestCluster cluster(String... settings) {
        clusters.add(TestCluster.unstarted(directory, 1, settings));
        return clusters.getLast();
    }

    private Node start(TestCluster cluster, Feature... features) {
        List<Feature> all = new ArrayList<>(List.of(features));
        all.add(new SecurityFeature());
        cluster.start(1, Features.of(all));
        return cluster.node(1);
    }

    private static RawClient connect(Node node) throws IOException {
        int port = node.ports().values().iterator().next();
        return new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    private static AlterReplicaLogDirsResponseData send(RawClient client) throws IOException {
        var directory = new AlterReplicaLogDirsRequestData.AlterReplicaLogDir().setPath("/disk");
        directory
                .topics()
                .add(new AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic()
                        .setName("t")
                        .setPartitions(List.of(0)));
        var data = new AlterReplicaLogDirsRequestData();
        data.dirs().add(directory);
        AbstractRequest request = new AlterReplicaLogDirsRequest(data, (short) 2);
        return ((AlterReplicaLogDirsResponse) client.send(request, 1).receive(request, 1)).data();
    }

    private static String get(Node node, String path) throws IOException {
        try (InputStream body = URI.create("http://" + node.httpAddress().orElseThrow() + path)
                .toURL()
                .openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
