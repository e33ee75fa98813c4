package io.chronik.it.recovery;

import static io.chronik.it.cluster.ClusterProcess.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.TempDirs;
import io.chronik.it.security.SecurityCommands;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two of three disks are lost under load, and the cluster is recovered as docs/operations/disaster-recovery.md says.
@Tag("cluster")
class LostMajorityTest {
    private static final String GROUP = "billing";
    private static final List<Integer> LOST = List.of(2, 3);

    private final Path directory = TempDirs.create("chronik-it-recovery");
    private final ClusterProcess cluster = ClusterProcess.of(3, directory);
    private final NodeProcess survivor = cluster.node(1);
    private final ManualPage page = ManualPage.of("operations/disaster-recovery.md", directory)
            .replace("/var/lib/chronik", survivor.dataDir().toString())
            .environment("CHRONIK_BOOTSTRAP", survivor.bootstrap())
            .exempt("chronik start", "ClusterPagesTest runs it");
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    @AfterEach
    void stop() {
        page.close();
        cluster.close();
        TempDirs.delete(directory);
    }

    @Test
    void theSurvivorServesAllThatItHadFencesTheOldNodesAndGrowsBackToThree() throws Exception {
        // Given
        cluster.start().awaitHealthy(3);
        String clusterId = Clients.get(cluster.admin().describeCluster().clusterId());
        createTopics();
        assertThat(registerSchema("string")).contains("\"id\":1");
        commitOffsets();
        loseTheMajorityUnderLoad();
        await("the pointer to the page").until(() -> get("/readyz").contains("disaster-recovery.md"));
        assertThat(page.run("--dry-run", 1).err()).contains("is in use by a node");
        survivor.kill();

        // When
        Map<String, Long> before = DirectoryDigest.of(survivor.dataDir());
        page.runAsShown("--dry-run");
        assertThat(DirectoryDigest.of(survivor.dataDir())).isEqualTo(before);
        page.runAsShown("--yes");

        // Then
        assertThat(page.run("--yes", 1).err()).contains("was already recovered");
        theOldMajorityReturnsAndIsFenced();
        assertThat(read("orders", "read_uncommitted")).doesNotHaveDuplicates().containsAll(acknowledged);
        assertThat(read("payments", "read_committed")).containsExactly("committed");
        groupsTransactionsAndSchemasWork(clusterId);
        assertThat(page.runAsShown("chronik cluster health").out()).contains("degraded");
        emptyNodesGetTheReplicasAndVotes();
        page.assertEveryCommandCovered();
    }

    @Test
    void emptyNodesThatWereStartedBeforeTheRecoveryJoinTheRecoveredCluster() {
        // Given
        cluster.start().awaitHealthy(3);
        Produced produced = new Produced(cluster.createTopic("orders", 1, 3), 1).add(cluster, 10);
        survivor.kill();
        assertThat(RecoverCommandLine.run(List.of(survivor.dataDir()), "--yes").err())
                .contains("No majority is lost");
        for (int id : LOST) {
            cluster.node(id).kill();
            TempDirs.delete(cluster.node(id).dataDir());
        }
        for (int id : List.of(1, 2, 3)) {
            var _ = cluster.node(id).launch();
        }
        await("the empty nodes in the dead cluster")
                .until(() -> LOST.stream()
                        .allMatch(id -> Files.exists(cluster.node(id).dataDir().resolve("node.properties"))));
        survivor.kill();

        // When
        RecoverCommandLine.run(List.of(survivor.dataDir()), "--yes").expectSuccess();
        cluster.start();

        // Then
        cluster.awaitHealthy(3);
        produced.assertAllThere(cluster);
    }

    @Test
    @Tag("nightly")
    void aVoterAndAnObserverOfASecuredClusterAreRecoveredTogether() throws IOException {
        try (ClusterProcess secured = ClusterProcess.of(3, directory.resolve("secured"))) {
            // Given
            secured.join(4, 1);
            secured.start().awaitHealthy(3);
            secured.clientsUse(new SecurityCommands(directory.resolve("security"), secured).secure());
            String topic = secured.createTopic("orders", 5, 3);
            Produced produced = new Produced(topic, 5).add(secured, 500);
            List.of(1, 2, 3).forEach(id -> secured.node(id).kill());
            List<Path> survivors =
                    List.of(secured.node(2).dataDir(), secured.node(4).dataDir());
            assertThat(RecoverCommandLine.run(survivors.subList(0, 1), "--yes").err())
                    .contains("the cluster still runs: node 4");
            secured.node(4).kill();
            assertThat(RecoverCommandLine.run(survivors).err()).contains("pass --yes");

            // When
            RecoverCommandLine.run(survivors, "--yes").expectSuccess();
            secured.start(List.of(2, 4));

            // Then
            secured.awaitInSync(topic);
            produced.add(secured, 10).assertAllThere(secured);
            var _ = secured.node(1).launch();
            assertThat(secured.node(1).awaitExit(Deadline.get())).isEqualTo(1);
            assertThat(secured.node(1).tail()).contains("is fenced");
        }
    }

    private void createTopics() {
        Clients.get(cluster.admin()
                .createTopics(List.of(
                        new NewTopic("orders", 2, (short) 3),
                        new NewTopic("payments", 1, (short) 3),
                        new NewTopic("scratch", Map.of(0, LOST))))
                .all());
        List.of("orders", "payments", "scratch").forEach(cluster::awaitInSync);
    }

    /// The group has read three records of a topic that only the lost nodes have.
    private void commitOffsets() {
        try (var producer = Clients.producer(cluster);
                var consumer = Clients.consumer(cluster, "group.id", GROUP)) {
            for (String topic : List.of("orders", "scratch")) {
                for (int i = 0; i < 3; i++)
                    Clients.get(producer.send(new ProducerRecord<>(topic, 0, null, "first " + i)));
                consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(3)));
            }
        }
    }

    private void loseTheMajorityUnderLoad() throws Exception {
        var payer = Clients.producer(cluster, "transactional.id", "payer");
        var producer = Clients.producer(cluster, "linger.ms", 0);
        try {
            payer.initTransactions();
            payer.beginTransaction();
            Clients.get(payer.send(new ProducerRecord<>("payments", "committed")));
            payer.commitTransaction();
            payer.beginTransaction();
            Clients.get(payer.send(new ProducerRecord<>("payments", "open")));
            cluster.awaitHealthy(3);
            Semaphore inFlight = new Semaphore(50);
            for (int i = 0; i < 3_000; i++) {
                assertThat(inFlight.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
                String value = "order " + i;
                var _ = producer.send(new ProducerRecord<>("orders", i % 2, null, value), (_, failure) -> {
                    if (failure == null) acknowledged.add(value);
                    inFlight.release();
                });
            }
            LOST.forEach(id -> cluster.node(id).suspend());
            LOST.forEach(id -> cluster.node(id).kill());
        } finally {
            producer.close(Duration.ZERO);
            payer.close(Duration.ZERO);
        }
        assertThat(acknowledged).hasSizeGreaterThan(2_900);
    }

    /// They form a majority while the survivor is down, and stop when it is back.
    private void theOldMajorityReturnsAndIsFenced() throws IOException {
        cluster.start(LOST);
        cluster.start(List.of(1));
        for (int id : LOST) {
            assertThat(cluster.node(id).awaitExit(Deadline.get())).isNotZero();
            assertThat(cluster.node(id).logLines())
                    .anyMatch(line -> line.contains("is fenced: its cluster was recovered"));
        }

        NodeProcess old = cluster.node(2);
        Map<String, Long> before = DirectoryDigest.of(old.dataDir());
        var _ = old.launch();
        assertThat(old.awaitExit(Deadline.get())).isEqualTo(1);
        assertThat(DirectoryDigest.of(old.dataDir())).isEqualTo(before);
    }

    private void groupsTransactionsAndSchemasWork(String clusterId) throws Exception {
        try (Admin admin = Clients.admin(survivor);
                var payer = Clients.producer(survivor, "transactional.id", "payer")) {
            assertThat(Clients.get(admin.describeCluster().clusterId())).isEqualTo(clusterId);
            var offsets = Clients.get(admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata());
            assertThat(offsets.get(new TopicPartition("orders", 0)))
                    .extracting(OffsetAndMetadata::offset)
                    .isEqualTo(3L);
            assertThat(offsets.get(new TopicPartition("scratch", 0)))
                    .extracting(OffsetAndMetadata::offset)
                    .isEqualTo(0L);
            payer.initTransactions();
            payer.beginTransaction();
            Clients.get(payer.send(new ProducerRecord<>("payments", "after")));
            payer.commitTransaction();
        }
        await("the new transaction")
                .untilAsserted(
                        () -> assertThat(read("payments", "read_committed")).containsExactly("committed", "after"));
        assertThat(registerSchema("string")).contains("\"id\":1");
        assertThat(registerSchema("long")).containsPattern("\"id\":1\\d{6}\\b");
    }

    private void emptyNodesGetTheReplicasAndVotes() throws Exception {
        for (int id : LOST) TempDirs.delete(cluster.node(id).dataDir());
        cluster.start().awaitHealthy(3);
        await("full replication")
                .until(() -> get("/metrics").contains("chronik_cluster_recovery_degraded_partitions 0"));
        assertThat(get("/metrics")).contains("chronik_cluster_recoveries 1");
        await("the former replication factors").untilAsserted(() -> {
            assertThat(cluster.inSync("orders", 0)).containsExactly(1, 2, 3);
            assertThat(cluster.inSync("scratch", 0)).hasSize(2);
        });
        page.run("--strict");

        survivor.terminate();
        assertThat(read(cluster.node(2), "orders", "read_uncommitted")).containsAll(acknowledged);
    }

    private List<String> read(String topic, String isolation) {
        return read(survivor, topic, isolation);
    }

    private static List<String> read(Node node, String topic, String isolation) {
        List<String> values = new ArrayList<>();
        try (var consumer = Clients.consumer(node, "isolation.level", isolation)) {
            Clients.readAll(consumer, topic, record -> values.add(record.value()));
        }
        return values;
    }

    private String registerSchema(String type) throws Exception {
        return send(request("/subjects/" + type + "/versions")
                .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"schema\":\"\\\"" + type + "\\\"\"}")));
    }

    private String get(String path) throws Exception {
        return send(request(path));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + survivor.httpAddress() + path));
    }

    private static String send(HttpRequest.Builder request) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}
