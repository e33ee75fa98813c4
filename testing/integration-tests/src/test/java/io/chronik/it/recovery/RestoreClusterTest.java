package io.chronik.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Cap;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Pace;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Pages;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.objectstore.s3.SeaweedFs;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// All three data directories are destroyed under load, and a new cluster is restored from the backup as
/// docs/operations/restore.md says. Prints what it measured. The store is a directory, and SeaweedFS in a nightly run.
@Tag("cluster")
class RestoreClusterTest {
    private static final Duration RESTORE_LIMIT = Duration.ofSeconds(60);
    private static final int PARTITIONS = Soak.NIGHTLY ? 1_000 : 60;
    private static final long INTERVAL_MS = Soak.NIGHTLY ? 30_000 : 12_000;
    private static final String PREFIX = "backup";
    private static final String GROUP = "billing";
    private static final List<String> TOPICS = List.of("orders", "balances");
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);

    private record Acknowledged(String value, long timeMs) {}

    private final Path directory = TempDirs.create("chronik-it-restore");
    private final Optional<SeaweedFs> bucket = Soak.NIGHTLY
            ? Optional.of(SeaweedFs.start(directory.resolve("store"), Ports.free(SeaweedFs.PORTS)))
            : Optional.empty();
    private final String url = bucket.isPresent() ? SeaweedFs.url(PREFIX) : "file://" + directory.resolve("store");
    private final ClusterProcess source = cluster("source", Map.of());
    private final ClusterProcess restored = cluster("restored", Map.of("chronik.restore.url", url));
    private final Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
    private final List<TopicPartition> partitions = new ArrayList<>();

    private ClusterProcess cluster(String name, Map<String, String> more) {
        return ClusterProcess.of(3, directory.resolve(name), new LoopbackNetwork(), node -> {
            node.set("chronik.storage.url", url)
                    .set("chronik.backup.enable", "true")
                    .set("chronik.backup.interval.ms", String.valueOf(INTERVAL_MS))
                    .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                    .set("allow.everyone.if.no.acl.found", "true");
            bucket.ifPresent(server -> {
                node.environment("AWS_EC2_METADATA_DISABLED", "true");
                for (String setting : SeaweedFs.settings(server.endpoint(), PREFIX))
                    node.set(setting.split("=", 2)[0], setting.split("=", 2)[1]);
            });
            more.forEach(node::set);
        });
    }

    @AfterEach
    void stop() {
        source.close();
        restored.close();
        bucket.ifPresent(SeaweedFs::close);
        TempDirs.delete(directory);
    }

    @Test
    void aClusterThatLostAllItsDisksIsBackWithinAMinuteAndLacksAtMostOneInterval() throws Exception {
        // Given
        source.start();
        fill();
        long destroyedMs = destroyUnderLoad(Soak.NIGHTLY);
        long recoveryPointMs = newestPoint().orElseThrow().recoveryPointMs();

        // When
        long startedNs = System.nanoTime();
        restored.start();
        Duration ready = Duration.ofNanos(System.nanoTime() - startedNs);
        awaitEveryPartition();
        Duration serving = Duration.ofNanos(System.nanoTime() - startedNs);

        // Then
        Set<String> values = readAll();
        long lostMs = destroyedMs
                - acknowledged.stream()
                        .filter(one -> !values.contains(one.value))
                        .mapToLong(Acknowledged::timeMs)
                        .min()
                        .orElse(destroyedMs);
        System.out.printf(
                "restore of %d partitions: nodes ready after %d ms, all partitions written after %d ms, lost the last %d ms of %d allowed, %d records acknowledged%n",
                PARTITIONS, ready.toMillis(), serving.toMillis(), lostMs, INTERVAL_MS, acknowledged.size());
        assertThat(lostMs).isLessThanOrEqualTo(Math.max(0, destroyedMs - recoveryPointMs));
        // With shrunk caps, a backup takes longer than its interval, and its recovery point says so.
        if (System.getProperty(Cap.SEED_PROPERTY) == null) {
            assertThat(serving).isLessThan(RESTORE_LIMIT);
            assertThat(lostMs).isLessThanOrEqualTo(INTERVAL_MS);
        }
        groupsAclsAndSchemasWork();
        TOPICS.forEach(restored::awaitInSync);
        assertThat(restored.describe("orders").partitions())
                .allMatch(partition -> partition.isr().size() == 3);
        Awaitility.await("a backup point of the new cluster")
                .until(() -> newestPoint()
                        .flatMap(point -> point.image().tiers().restores().cluster())
                        .isPresent());
    }

    @Test
    @Tag("nightly")
    void theRestoreContinuesWhenItsControllerIsKilled() throws Exception {
        // Given
        source.start();
        fill();
        destroyUnderLoad(false);
        long recoveryPointMs = newestPoint().orElseThrow().recoveryPointMs();
        restored.ids().forEach(id -> {
            var _ = restored.node(id).launch();
        });

        // When
        for (String line : List.of("restoring the cluster from a backup", "took over the object store")) {
            NodeProcess controller = Awaitility.await(line)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> logging(line), Optional::isPresent)
                    .orElseThrow();
            controller.kill();
            var _ = controller.launch();
        }

        // Then
        awaitEveryPartition();
        assertThat(readAll())
                .containsAll(acknowledged.stream()
                        .filter(one -> one.timeMs < recoveryPointMs)
                        .map(Acknowledged::value)
                        .toList());
        groupsAclsAndSchemasWork();
    }

    private Optional<NodeProcess> logging(String text) {
        return restored.ids().stream()
                .map(restored::node)
                .filter(node -> node.logLines().stream().anyMatch(line -> line.contains(text)))
                .findFirst();
    }

    private void fill() throws Exception {
        int compacted = PARTITIONS / 10;
        Clients.get(source.admin()
                .createTopics(List.of(
                        new NewTopic("orders", PARTITIONS - compacted, (short) 3),
                        new NewTopic("balances", compacted, (short) 3).configs(Map.of("cleanup.policy", "compact")),
                        new NewTopic("payroll", 1, (short) 3)))
                .all());
        TOPICS.forEach(topic -> source.describe(topic)
                .partitions()
                .forEach(one -> partitions.add(new TopicPartition(topic, one.partition()))));
        Clients.get(source.admin()
                .createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, "payroll", PatternType.LITERAL),
                        new AccessControlEntry("User:ann", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                .all());
        Clients.get(source.admin()
                .alterConsumerGroupOffsets(GROUP, Map.of(FIRST, new OffsetAndMetadata(1, Optional.of(0), "")))
                .all());
        Awaitility.await("a schema").until(() -> register(source, "string").contains("\"id\":1"));
    }

    /// Returns the time of the destruction. The load has run for longer than one interval by then.
    private long destroyUnderLoad(boolean atAnyTime) {
        KafkaProducer<String, String> producer = Clients.producer(source, "acks", "all", "linger.ms", 50);
        long beganMs = System.currentTimeMillis();
        for (int sent = 0; !isTimeToDestroy(beganMs, sent, atAnyTime); sent++) {
            TopicPartition partition = partitions.get(sent % partitions.size());
            String value = "record-" + sent;
            var _ = producer.send(
                    new ProducerRecord<>(partition.topic(), partition.partition(), value, value), (_, failure) -> {
                        if (failure == null) acknowledged.add(new Acknowledged(value, System.currentTimeMillis()));
                    });
            Pace.park(2_000_000);
        }
        long destroyedMs = System.currentTimeMillis();
        source.ids().forEach(id -> source.node(id).kill());
        producer.close(Duration.ZERO);
        source.ids().forEach(id -> TempDirs.delete(source.node(id).dataDir()));
        return destroyedMs;
    }

    /// Unless `atAnyTime`, which needs an idle machine, the load goes on within limits while the backup is behind.
    private boolean isTimeToDestroy(long beganMs, int sent, boolean atAnyTime) {
        long loadMs = System.currentTimeMillis() - beganMs;
        if (loadMs < INTERVAL_MS * 5 / 4) return false;
        if (atAnyTime || loadMs > RESTORE_LIMIT.toMillis()) return true;
        return sent % 50 == 0
                && newestPoint()
                        .filter(point -> point.recoveryPointMs() > System.currentTimeMillis() - INTERVAL_MS * 3 / 4)
                        .isPresent();
    }

    private void awaitEveryPartition() {
        try (KafkaProducer<String, String> producer = Clients.producer(restored, "acks", "all")) {
            partitions.stream()
                    .map(partition ->
                            producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), "new", "new")))
                    .toList()
                    .forEach(Clients::get);
        }
    }

    private Set<String> readAll() {
        Set<String> values = new HashSet<>();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(restored)) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Clients.readOn(consumer, record -> values.add(record.value()));
        }
        return values;
    }

    private void groupsAclsAndSchemasWork() throws Exception {
        try (KafkaConsumer<String, String> member = Clients.consumer(restored, "group.id", GROUP)) {
            member.assign(List.of(FIRST));
            assertThat(Clients.poll(member, 1).getFirst().offset()).isEqualTo(1);
            member.commitSync();
            assertThatThrownBy(() -> member.partitionsFor("payroll")).isInstanceOf(TopicAuthorizationException.class);
        }
        Awaitility.await("the schema")
                .until(() -> Pages.get(restored.node(2).httpAddress(), "/schemas/ids/1")
                        .body()
                        .contains("string"));
        Awaitility.await("a new schema")
                .untilAsserted(() -> assertThat(register(restored, "long")).containsPattern("\"id\":1\\d{6}\\b"));
    }

    private Optional<BackupPoint> newestPoint() {
        try (ObjectStore store = bucket.map(server -> server.open(PREFIX))
                .orElseGet(() -> ObjectStores.open(url, StoreOptions.DEFAULTS))) {
            BackupPoints points = new BackupPoints(store);
            return points.list().isEmpty() ? Optional.empty() : Optional.of(points.newest(null));
        }
    }

    private static String register(ClusterProcess cluster, String type) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + cluster.node(1).httpAddress() + "/subjects/" + type + "-value/versions"))
                .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"schema\":\"\\\"" + type + "\\\"\"}"))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
