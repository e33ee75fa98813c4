package io.chronik.tiers.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.storage.StorageStatus;
import io.chronik.admin.storage.StorageStatus.TopicStorage;
import io.chronik.admin.storage.StorageStatusRequest;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two real nodes in the test's process. The first has a store and is the only voter; the second lacks the setting.
/// Requests go to the second, so that the local figures come from a peer.
class StorageStatusTest {

    @Test
    void theStatusCoversAllNodesAndOnlyWhatTheCallerMaySee(@TempDir Path directory) {
        try (TestCluster cluster = start(directory);
                Admin admin = Admin.create(cluster.context(1).clientProperties());
                var client = new ExtensionClient(Map.of("bootstrap.servers", cluster.address(2)))) {
            Function<Optional<String>, StorageStatus> status =
                    topic -> client.send(StorageStatusRequest.extension(), new StorageStatusRequest(topic));
            assertThat(cluster.context(2).node().health().findings()).isEmpty();

            // When
            var onFirst = Map.of(0, List.of(1));
            var tiered = Map.of("remote.storage.enable", "true");
            AdminResults.await(admin.createTopics(List.of(
                            new NewTopic("orders", onFirst).configs(tiered),
                            new NewTopic("secret", onFirst).configs(tiered),
                            new NewTopic("plain", onFirst)))
                    .all());
            try (var producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", cluster.address(1), "enable.idempotence", false),
                    new StringSerializer(),
                    new StringSerializer())) {
                AdminResults.await(producer.send(new ProducerRecord<>("orders", "v".repeat(1_000))));
            }

            // Then
            eventually(() -> {
                TopicStorage orders =
                        status.apply(Optional.of("orders")).topics().getFirst();
                assertThat(orders.remoteBytes()).isGreaterThan(1_000).isEqualTo(orders.localBytes());
                assertThat(orders.partitions().getFirst().remoteEndOffset()).isEqualTo(1);
            });
            StorageStatus all = status.apply(Optional.empty());
            assertThat(all.topics()).extracting(TopicStorage::topic).containsExactly("orders", "secret");
            assertThat(all.warnings()).singleElement().asString().contains("node 2: ", "has no chronik.storage.url");
            assertThat(cluster.context(2).node().health().findings()).hasSize(1);

            deny(admin, ResourceType.TOPIC, "secret");
            eventually(() -> assertThat(status.apply(Optional.empty()).topics())
                    .extracting(TopicStorage::topic)
                    .containsExactly("orders"));
            assertThatThrownBy(() -> status.apply(Optional.of("secret")))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            deny(admin, ResourceType.CLUSTER, "kafka-cluster");
            eventually(() -> assertThatThrownBy(() -> status.apply(Optional.empty()))
                    .hasCauseInstanceOf(ClusterAuthorizationException.class));
        }
    }

    private static TestCluster start(Path directory) {
        TestCluster cluster = TestCluster.unstarted(
                directory,
                2,
                "broker.session.timeout.ms=30000",
                "controller.quorum.fetch.timeout.ms=15000",
                "chronik.http.listener=127.0.0.1:0",
                "chronik.balancer.enable=false",
                "chronik.storage.upload.interval.ms=100",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found=true");
        cluster.set(
                1,
                "controller.quorum.voters=1@" + cluster.internalAddress(1),
                "chronik.storage.url=" + directory.resolve("store").toUri());
        cluster.set(2, "controller.quorum.bootstrap.servers=" + cluster.internalAddress(1));
        return cluster.start(1).start(2);
    }

    private static void deny(Admin admin, ResourceType type, String name) {
        var acl = new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.DESCRIBE, AclPermissionType.DENY));
        AdminResults.await(admin.createAcls(List.of(acl)).all());
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().pollDelay(Duration.ZERO).ignoreExceptions().untilAsserted(assertion);
    }
}
