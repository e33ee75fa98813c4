package io.chronik.tiers.backup;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.AdminResults;
import io.chronik.admin.backup.BackupRequest;
import io.chronik.admin.backup.BackupStatus;
import io.chronik.admin.extension.ExtensionClient;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.TestPorts;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.server.Node;
import io.chronik.tiers.TiersFeature;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.SampleImages;
import io.chronik.tiers.backup.verify.BackupVerifier;
import io.chronik.tiers.store.NodeStores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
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
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Real nodes in this process, with a directory as their store.
@Timeout(120)
class BackupNodesTest {
    @TempDir
    private Path directory;

    private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
    private final Map<Integer, Node> nodes = new TreeMap<>();

    @AfterEach
    void stop() {
        nodes.values().stream()
                .map(node -> CompletableFuture.runAsync(node::close, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(fatal).isEmpty();
    }

    @Test
    void aBackupPassesAnOpenTransactionAndGoesOnAfterAFailover() {
        // Given
        start(3, "chronik.storage.url=" + url(), "chronik.backup.enable=true");
        long requestedMs;
        int controller;
        try (Admin admin = Admin.create(client(1));
                KafkaProducer<String, String> producer = transactionalProducer()) {
            AdminResults.await(admin.createTopics(List.of(new NewTopic("orders", 3, (short) 3)))
                    .all());
            controller = AdminResults.await(admin.describeMetadataQuorum().quorumInfo())
                    .leaderId();
            producer.initTransactions();
            producer.beginTransaction();
            AdminResults.await(producer.send(new ProducerRecord<>("orders", 0, "k", "open")));
            try (var plain = new KafkaProducer<>(client(1), new StringSerializer(), new StringSerializer())) {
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
        requireNonNull(nodes.remove(controller)).close();
        int survivor = nodes.keySet().iterator().next();
        try (var plain = new KafkaProducer<>(client(survivor), new StringSerializer(), new StringSerializer())) {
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
        start(
                1,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found=true");
        assertThatThrownBy(() -> send(1, new BackupRequest.StartBackup(false)))
                .hasMessageStartingWith("Backup is switched off");

        // When
        try (Admin admin = Admin.create(client(1))) {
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
        try (ExtensionClient client = new ExtensionClient(client(nodeId))) {
            return client.send(BackupRequest.extension(), request);
        }
    }

    private KafkaProducer<String, String> transactionalProducer() {
        Map<String, Object> properties = client(1);
        properties.put("transactional.id", "writer");
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    private Map<String, Object> client(int nodeId) {
        String address =
                "127.0.0.1:" + requireNonNull(nodes.get(nodeId)).ports().get("PLAINTEXT");
        return new HashMap<>(Map.of("bootstrap.servers", address, "retry.backoff.ms", 10));
    }

    private String url() {
        return "file://" + directory.resolve("store");
    }

    private NodeStores stores() {
        return new NodeStores(Optional.of(url()), any -> ObjectStores.open(any, StoreOptions.DEFAULTS));
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(50));
    }

    private void start(int count, String... more) {
        List<Integer> ports = TestPorts.reserve(count);
        String voters = IntStream.range(0, count)
                .mapToObj(i -> (i + 1) + "@127.0.0.1:" + ports.get(i))
                .collect(Collectors.joining(","));
        Map<Integer, CompletableFuture<Node>> starting = new TreeMap<>();
        for (int id = 1; id <= count; id++) {
            List<String> settings = new ArrayList<>(List.of(
                    "node.id=" + id,
                    "log.dirs=" + directory.resolve("node-" + id),
                    "listeners=PLAINTEXT://127.0.0.1:" + TestPorts.reserve(),
                    "chronik.internal.listener=127.0.0.1:" + ports.get(id - 1),
                    "chronik.http.listener=off",
                    "chronik.sentinel.enable=false",
                    "transaction.state.log.num.partitions=1"));
            if (count > 1) settings.add("controller.quorum.voters=" + voters);
            settings.addAll(List.of(more));
            NodeConfig config =
                    new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), settings, StartFlags.NONE);
            starting.put(
                    id,
                    CompletableFuture.supplyAsync(
                            () -> Node.start(config, fatal::add),
                            task -> Thread.ofPlatform().start(task)));
        }
        starting.forEach((id, node) -> nodes.put(id, node.join()));
    }
}
