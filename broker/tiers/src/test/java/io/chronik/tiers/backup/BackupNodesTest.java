package io.chronik.tiers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.backup.BackupRequest;
import io.chronik.admin.backup.BackupStatus;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.server.TestCluster;
import io.chronik.tiers.TiersFeature;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.SampleImages;
import io.chronik.tiers.backup.verify.BackupVerifier;
import io.chronik.tiers.store.NodeStores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Real nodes in this process, with a directory as their store.
@Tag("slow")
class BackupNodesTest {
    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private TestCluster cluster;

    @AfterEach
    void stop() {
        if (cluster != null) cluster.close();
    }

    @Test
    void aBackupPassesAnOpenTransactionAndGoesOnAfterAFailover() {
        // Given
        cluster = new TestCluster(directory, 3, "chronik.storage.url=" + url(), "chronik.backup.enable=true");
        long requestedMs;
        int controller;
        try (Admin admin = Admin.create(cluster.properties(1));
                KafkaProducer<String, String> producer = transactionalProducer()) {
            AdminResults.await(admin.createTopics(List.of(new NewTopic("orders", 3, (short) 3)))
                    .all());
            controller = AdminResults.await(admin.describeMetadataQuorum().quorumInfo())
                    .leaderId();
            producer.initTransactions();
            producer.beginTransaction();
            AdminResults.await(producer.send(new ProducerRecord<>("orders", 0, "k", "open")));
            try (var plain =
                    new KafkaProducer<>(cluster.properties(1), new StringSerializer(), new StringSerializer())) {
                AdminResults.await(plain.send(new ProducerRecord<>("orders", 0, "k", "behind the transaction")));
            }

            // When
            int other = controller % 3 + 1;
            requestedMs = send(other, new BackupRequest.StartBackup(false)).nowMs();
            awaitRecoveryPoint(other, requestedMs);

            // Then
            assertThat(endOffsetInBackup("orders")).isEqualTo(2);
            producer.commitTransaction();
            awaitRecoveryPoint(other, System.currentTimeMillis());
            assertThat(endOffsetInBackup("orders")).isEqualTo(3);
        }
        cluster.stop(controller);
        int survivor = controller == 1 ? 2 : 1;
        try (var plain =
                new KafkaProducer<>(cluster.properties(survivor), new StringSerializer(), new StringSerializer())) {
            AdminResults.await(plain.send(new ProducerRecord<>("orders", 0, "k", "after the failover")));
        }
        awaitRecoveryPoint(survivor, System.currentTimeMillis());
        assertThat(endOffsetInBackup("orders")).isEqualTo(4);
        try (NodeStores stores = stores()) {
            assertThat(new BackupVerifier(stores).verify(null).problems()).isEmpty();
        }
    }

    @Test
    void theStatusNeedsDescribeAndABackupNeedsAlter() {
        // Given
        cluster = new TestCluster(
                directory,
                1,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found=true");
        assertThatThrownBy(() -> send(1, new BackupRequest.StartBackup(false)))
                .hasMessageStartingWith("Backup is switched off");

        // When
        try (Admin admin = Admin.create(cluster.properties(1))) {
            AdminResults.await(admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                            new AccessControlEntry(
                                    "User:ANONYMOUS", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW))))
                    .all());
        }

        // Then
        eventually()
                .untilAsserted(() -> assertThatThrownBy(() -> send(1, new BackupRequest.StartBackup(false)))
                        .hasCauseInstanceOf(ClusterAuthorizationException.class));
        assertThatThrownBy(() -> send(1, new BackupRequest.DescribeBackup()))
                .hasMessageStartingWith("Backup is switched off");
    }

    @Test
    void aBackupWithoutAStoreOrWithAShortKeyIsRejectedAtTheStart() {
        Map<String, String> set = Map.of(
                BackupSettings.ENABLE,
                "true",
                BackupSettings.KEY_FILE,
                SampleImages.keyFile(directory, "short").toString());
        List<String> problems = new ArrayList<>();

        new TiersFeature().checkSettings(new NodeSettings(new KafkaConfigCatalog(), set), problems);

        assertThat(problems).hasSize(2);
        assertThat(String.join("\n", problems)).contains("needs chronik.storage.url", "has 5 characters");
    }

    private void awaitRecoveryPoint(int nodeId, long timeMs) {
        eventually().until(() -> {
            BackupStatus status = send(nodeId, new BackupRequest.DescribeBackup());
            if (status.recoveryPointMs() < timeMs && !status.running())
                send(nodeId, new BackupRequest.StartBackup(false));
            return status.recoveryPointMs() >= timeMs;
        });
    }

    private long endOffsetInBackup(String topic) {
        try (NodeStores stores = stores()) {
            ClusterImage image = new BackupPoints(stores.of("")).newest(null).image();
            return image.tiers()
                    .remoteLog(image.topic(topic).orElseThrow().id(), 0)
                    .endOffset();
        }
    }

    private BackupStatus send(int nodeId, BackupRequest request) {
        try (ExtensionClient client = new ExtensionClient(cluster.properties(nodeId))) {
            return client.send(BackupRequest.extension(), request);
        }
    }

    private KafkaProducer<String, String> transactionalProducer() {
        Map<String, Object> properties = cluster.properties(1);
        properties.put("transactional.id", "writer");
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    private String url() {
        return "file://" + directory.resolve("store");
    }

    private NodeStores stores() {
        return new NodeStores(Optional.of(url()), any -> ObjectStores.open(any, StoreOptions.DEFAULTS));
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().pollInterval(Duration.ofMillis(50));
    }
}
