package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Prerequisites;
import io.chronik.it.node.TempDirs;
import io.chronik.objectstore.s3.SeaweedFs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;

/// A real Prometheus watches three nodes under a light load. Each test begins and ends without an alert.
@Tag("fault")
@Tag("nightly")
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class AlertsTest {
    private static final String FIRING = "ALERTS{pace='outage',alertstate='firing'}";

    private final Path directory = TempDirs.create("chronik-it-alerts");
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final List<String> topics = new ArrayList<>();
    private final Map<Integer, Path> disks = new HashMap<>();
    private final AtomicLong acknowledged = new AtomicLong();
    private SeaweedFs store;
    private ClusterProcess cluster;
    private FaultyDisk diskOfNode2;
    private Prometheus prometheus;

    @BeforeAll
    void start() throws IOException {
        Prerequisites.seaweedFs();
        store = closeLater(
                SeaweedFs.start(Files.createDirectory(directory.resolve("store")), Ports.free(SeaweedFs.PORTS)));
        cluster = ClusterProcess.of(3, directory);
        for (int id : cluster.ids()) prepare(id);
        diskOfNode2 = FaultyDisk.compile(directory.resolve("faults"), disk(2));
        diskOfNode2.under(cluster.node(2)).environment("FAULT_SUFFIX", "");
        closeLater(cluster).start().awaitHealthy(3);
        prometheus = closeLater(new Prometheus(directory.resolve("prometheus")));
        startLoad(cluster.createTopic("load", 3, 3));
        everyAlertResolves();
    }

    /// A disk of its own also keeps the host's free space out of the alerts.
    private void prepare(int id) throws IOException {
        NodeProcess node = cluster.node(id);
        OwnDisk disk = closeLater(OwnDisk.mount(node.directory(), "tmpfs", 400));
        if (!disk.isMounted()) Prerequisites.missing("root, for file systems");
        disks.put(id, disk.root());
        Files.createSymbolicLink(
                node.dataDir(), Files.createDirectory(disk.root().resolve("data")));
        for (String setting : SeaweedFs.settings(store.endpoint(), "alerts"))
            node.set(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        node.environment("AWS_EC2_METADATA_DISABLED", "true")
                .set("remote.log.manager.task.interval.ms", "1000")
                .set("offsets.topic.num.partitions", "3")
                // A full disk would empty the trash, which health reports for an hour.
                .set("chronik.trash.retention.ms", "0");
    }

    /// The group has a lag, which a node without a quorum must not report.
    private void startLoad(String topic) {
        try (var consumer = Clients.consumer(cluster, "group.id", "readers")) {
            for (int i = 0; i < 3; i++)
                consumer.commitSync(Map.of(new TopicPartition(topic, i), new OffsetAndMetadata(0)));
        }
        var producer = Clients.producer(cluster, "acks", "all", "request.timeout.ms", 5_000);
        resources.push(() -> producer.close(Duration.ZERO));
        Runnable send = () -> {
            var _ = producer.send(new ProducerRecord<>(topic, "key " + acknowledged, "value"), (_, error) -> {
                if (error == null) acknowledged.incrementAndGet();
            });
        };
        var _ = closeLater(Executors.newSingleThreadScheduledExecutor())
                .scheduleWithFixedDelay(send, 0, 200, TimeUnit.MILLISECONDS);
    }

    @AfterEach
    void everyAlertResolves() throws IOException {
        diskOfNode2.heal();
        Files.deleteIfExists(disk(3).resolve("filler"));
        cluster.resume();
        scrape(cluster.ids());
        cluster.start().awaitHealthy(3);
        Clients.get(cluster.admin().deleteTopics(topics).all());
        topics.clear();
        eventually(() -> {
            assertThat(prometheus.query("chronik_quorum_connected == 1")).hasSize(3);
            assertThat(prometheus.query("kafka_consumergroup_lag")).hasSize(3);
            assertThat(prometheus.alerts("ALERTS{pace='outage'}")).isEmpty();
            assertThat(prometheus.topRow()).containsExactly("Healthy", "3", "1", "0", "0", "0");
        });
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable resource : resources) resource.close();
        TempDirs.delete(directory);
    }

    @Test
    void aRollingRestartFiresNothing() throws IOException {
        // Given
        eventually(() -> assertThat(prometheus.alerts("ALERTS")).isEmpty());
        Instant began = Instant.now();

        // When Prometheus sees each node go
        for (int id : cluster.ids()) {
            cluster.node(id).terminate();
            long before = acknowledged.get();
            eventually(() -> assertThat(prometheus.alerts("ALERTS{pace='restart',node_id='" + id + "'}"))
                    .contains("NodeFenced"));
            cluster.start().awaitHealthy(3);
            eventually(() -> assertThat(acknowledged).hasValueGreaterThan(before));
        }

        // Then
        eventually(() -> assertThat(prometheus.alerts("ALERTS")).isEmpty());
        long tookMs = Duration.between(began, Instant.now()).toMillis();
        assertThat(prometheus.alerts("ALERTS{pace='restart',alertstate='firing'}[" + tookMs + "ms]"))
                .isEmpty();
    }

    @Test
    void thePodOfTheControllerVanishes() throws IOException {
        int controller = cluster.raftLeader();
        cluster.node(controller).kill();
        scrape(cluster.others(controller));

        assertFires("Degraded", "NodeFenced", "UnderReplicated");
        assertThat(prometheus.query(FIRING).findValuesAsText("node_id")).containsOnly(Integer.toString(controller));
    }

    @Test
    void aNodeHangs() throws IOException {
        cluster.node(1).suspend();

        assertFires("Degraded", "NodeDown", "NodeFenced", "UnderReplicated");
    }

    @Test
    void theOnlyReplicaOfAPartitionDies() throws IOException {
        cluster.node(cluster.leaderOf(topic(1, Map.of()), 0)).kill();

        assertFires("Unhealthy", "PartitionsOffline");
    }

    @Test
    void anIsrBecomesTooSmall() throws IOException {
        cluster.node(cluster.leaderOf(topic(3, Map.of("min.insync.replicas", "3")), 0))
                .kill();

        assertFires("Unhealthy", "UnderMinIsr");
    }

    @Test
    void theControllerHearsNoOtherNode() throws IOException {
        int controller = cluster.raftLeader();
        cluster.others(controller).forEach(id -> cluster.node(id).suspend());
        scrape(List.of(controller));

        assertFires("No quorum", "NoQuorum", "NodeCutOff");
        eventually(() -> assertThat(prometheus.topRow())
                .containsExactly("No quorum", "0", "0", "Unknown", "Unknown", "Unknown"));
        assertThat(prometheus.query("kafka_consumergroup_lag")).isEmpty();
        assertThat(cluster.node(controller).hasLogged("is cut off from the metadata quorum"))
                .isTrue();
    }

    @Test
    void allPodsVanishAndOneReturnsAlone() throws IOException {
        cluster.ids().forEach(id -> cluster.node(id).kill());
        scrape(List.of());
        assertFires("Down", "ClusterDown");

        var _ = cluster.node(1).launch();
        scrape(List.of(1));

        assertFires("No quorum", "NoQuorum", "NodeCutOff");
        eventually(() -> assertThat(cluster.node(1).tail()).contains("waiting for a majority"));
        assertThat(Cli.run(cluster, "health", "--timeout", "2").err()).contains("quorum");
    }

    @Test
    void aDiskIsFull() throws IOException {
        long bytes = Files.getFileStore(disk(3)).getUsableSpace() - (4 << 20);
        Command.run(Duration.ofMinutes(1), List.of("fallocate", "-l", Long.toString(bytes), disk(3) + "/filler"))
                .expectSuccess();

        assertFires("Degraded", "DiskFull", "DiskLow", "NodeImpaired");
    }

    @Test
    void aDiskBecomesReadOnly() throws IOException {
        diskOfNode2.becomeReadOnly();

        assertFires("Degraded", "NodeImpaired");
    }

    @Test
    void theOnlyCopyOfARecordIsDamaged() throws IOException {
        // Given
        String topic = topic(1, Map.of());
        new Produced(topic, 1).add(cluster, 1).add(cluster, 1).add(cluster, 1);
        Path segment =
                cluster.partitionDirectory(cluster.leaderOf(topic, 0), topic, 0).resolve("00000000000000000000.log");
        String content = ClusterProcess.await("the records in their file")
                .until(() -> Files.readString(segment, StandardCharsets.ISO_8859_1), text -> text.contains("record 2"));

        // When
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(1), content.indexOf("record 1"));
        }
        Cli.run(cluster, "scrub", "start").expectSuccess();

        // Then
        assertFires("Degraded", "DataDamaged");
    }

    @Test
    void theObjectStoreDies() throws IOException {
        String topic = topic(3, Map.of("remote.storage.enable", "true", "segment.ms", "1"));
        store.kill();
        try {
            new Produced(topic, 1).add(cluster, 1).add(cluster, 1).add(cluster, 1);

            assertFires("Degraded", "ObjectStoreProblem");
        } finally {
            store.restart();
        }
    }

    /// Other warnings may follow from the outage, but no other critical alert.
    private void assertFires(String status, String... alerts) throws IOException {
        eventually(() -> {
            assertThat(prometheus.alerts(FIRING)).contains(alerts);
            assertThat(prometheus.alerts("ALERTS{pace='outage',severity='critical'}"))
                    .isSubsetOf(alerts);
            assertThat(prometheus.topRow()).startsWith(status);
        });
        System.out.println("alerts: " + prometheus.alerts(FIRING) + ", dashboard: " + prometheus.topRow());
    }

    private static void eventually(ThrowingRunnable assertion) {
        ClusterProcess.await("Prometheus").pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
    }

    private String topic(int replicas, Map<String, String> configs) {
        topics.add(cluster.createTopic("staged", 1, replicas, configs));
        return topics.getLast();
    }

    private void scrape(List<Integer> nodes) throws IOException {
        prometheus.scrape(
                nodes.stream().map(id -> cluster.node(id).httpAddress()).toList());
    }

    private Path disk(int id) {
        return Objects.requireNonNull(disks.get(id));
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        resources.push(resource);
        return resource;
    }
}
