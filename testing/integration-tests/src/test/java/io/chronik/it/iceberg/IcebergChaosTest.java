package io.chronik.it.iceberg;

import static io.chronik.it.iceberg.TableLoad.EVENTS;
import static io.chronik.it.iceberg.TableLoad.STATES;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Pace;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Pages;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Prerequisites;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import io.chronik.objectstore.s3.SeaweedFs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Three nodes write two tables to SeaweedFS under faults. One keeps all snapshots, of a topic whose retention is a
/// second. The other has the latest rows of a compacted topic, and its snapshots expire. Both are converted
/// to a wider type meanwhile, one file in each step. A failure keeps the files.
@Tag("chaos")
class IcebergChaosTest {
    private static final int RECORDS = Soak.length(100_000, 5_000_000);
    private static final int KILLS = Soak.length(3, 50);

    /// Enough files that the conversion is seen in progress.
    private static final int SNAPSHOTS_TO_CONVERT = 3;

    private enum Fault {
        NODE,
        CHILD,
        STORE,
        PAUSE
    }

    private final long seed = Long.getLong("it.seed", Soak.NIGHTLY ? System.currentTimeMillis() : 1);
    private final Random random = new Random(seed);
    private final Path directory = TempDirs.create("chronik-it-iceberg-chaos");
    private final SeaweedFs bucket = SeaweedFs.start(directory.resolve("store"), Ports.free(SeaweedFs.PORTS));
    private final ClusterProcess cluster = ClusterProcess.of(3, directory, new LoopbackNetwork(), this::configure);

    @BeforeAll
    static void install() {
        Prerequisites.seaweedFs();
    }

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void everySnapshotHasEachCommittedOffsetUpToItsEndOnce() throws Exception {
        System.out.printf("chaos: iceberg seed %d, files in %s%n", seed, directory);
        Path committed = directory.resolve("committed");
        try (bucket;
                cluster) {
            // Given
            cluster.start().awaitHealthy(3);
            create(EVENTS, Map.of("retention.ms", "1000", "chronik.iceberg.snapshot.retention.ms", "86400000"));
            create(
                    STATES,
                    Map.of(
                            "cleanup.policy",
                            "compact",
                            "delete.retention.ms",
                            "1000",
                            "chronik.iceberg.mode",
                            "latest",
                            "chronik.iceberg.raw.enable",
                            "true",
                            "chronik.iceberg.snapshot.retention.ms",
                            "5000"));
            try (TableLoad load = new TableLoad(cluster, committed)) {
                // When
                List<Fault> faults = faults();
                for (int i = 0; i < faults.size(); i++) {
                    long startMs = System.currentTimeMillis();
                    // The other faults hit a table that may still be recovering.
                    if (i % 3 == 0) awaitCommit(1);
                    load.aimAt((i + 1L) * RECORDS / faults.size());
                    Pace.park(random.nextLong(1_500_000_000));
                    inject(faults.get(i));
                    if (i == 1) killDuringConversion(load);
                    System.out.printf(
                            "chaos: iceberg fault %d, %s, took %d ms%n",
                            i + 1, faults.get(i), System.currentTimeMillis() - startMs);
                }
                long records = load.finish();

                // Then
                awaitStatus(
                        1,
                        EVENTS,
                        status -> TableReader.isCaughtUp(status)
                                && status.path("rows").asLong() >= records);
                JsonNode snapshots = reader(2).checkSnapshots(EVENTS, committed);
                await("the wider type").until(() -> isConverted(2));
                awaitStatus(1, STATES, TableReader::isCaughtUp);
                await("the latest rows")
                        .untilAsserted(() -> assertThat(states()).isEqualTo(load.states()));
                System.out.printf(
                        "chaos: iceberg has %d records after %d kills, in the snapshots %s%n",
                        records, KILLS, snapshots);
            }
        }
        TempDirs.delete(directory);
    }

    private void configure(NodeProcess node) {
        node.environment("AWS_EC2_METADATA_DISABLED", "true");
        for (String setting : SeaweedFs.settings(bucket.endpoint(), "lake"))
            node.set(setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }

    private void create(String topic, Map<String, String> own) {
        Map<String, String> configs = new HashMap<>(own);
        configs.put("segment.ms", "2000");
        configs.put("chronik.iceberg.enable", "true");
        configs.put("chronik.iceberg.commit.interval.ms", "200");
        configs.put("chronik.iceberg.rewrite.max.bytes", "1");
        Clients.get(cluster.admin()
                .createTopics(List.of(new NewTopic(topic, TableLoad.PARTITIONS, (short) 3).configs(configs)))
                .all());
        cluster.awaitInSync(topic);
    }

    private List<Fault> faults() {
        List<Fault> kills = List.of(Fault.NODE, Fault.CHILD, Fault.STORE, Fault.NODE, Fault.CHILD);
        List<Fault> faults = new ArrayList<>(Collections.nCopies(KILLS / 10, Fault.PAUSE));
        for (int i = 0; i < KILLS; i++) faults.add(kills.get(i % kills.size()));
        Collections.shuffle(faults, random);
        return faults;
    }

    private void inject(Fault fault) {
        // The leader of the first partition commits.
        int id = cluster.leaderOf(EVENTS, random.nextBoolean() ? 0 : random.nextInt(TableLoad.PARTITIONS));
        NodeProcess node = cluster.node(id);
        switch (fault) {
            case NODE -> {
                node.kill();
                cluster.start();
            }
            case CHILD ->
                await("a child to kill")
                        .until(() ->
                                killChildren(id) || cluster.others(id).stream().anyMatch(this::killChildren));
            case STORE -> bucket.restart();
            case PAUSE -> {
                // It resumes its work after the others have taken over.
                node.suspend();
                awaitCommit(cluster.others(id).getFirst());
                node.resume();
            }
        }
        cluster.awaitHealthy(3);
    }

    /// Kills the committing node when it has recorded some steps, so that another one has to continue.
    private void killDuringConversion(TableLoad load) {
        awaitStatus(1, EVENTS, status -> status.path("snapshots").asInt() >= SNAPSHOTS_TO_CONVERT);
        int id = cluster.leaderOf(EVENTS, 0);
        TableReader reader = reader(id);
        load.writeFractions();
        // On a stalled host, the whole conversion can pass between two polls.
        String notes = await("a step of the conversion")
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(AssertionError.class)
                .until(
                        () -> reader.status(EVENTS).path("notes").toString(),
                        text -> text.matches(".*converted: [1-9].*") || isConverted(id));
        cluster.node(id).kill();
        System.out.printf("chaos: iceberg killed the committing node at %s%n", notes);
        cluster.start().awaitHealthy(3);
    }

    private boolean isConverted(int node) {
        return Pages.get(cluster.node(node).httpAddress(), "/iceberg/v1/namespaces/chronik/tables/" + EVENTS)
                .body()
                .contains("\"type\":\"double\"");
    }

    private boolean killChildren(int node) {
        List<ProcessHandle> children = ProcessHandle.of(cluster.node(node).pid())
                .orElseThrow()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("IcebergChild"))
                .toList();
        children.forEach(ProcessHandle::destroyForcibly);
        return !children.isEmpty();
    }

    private void awaitCommit(int node) {
        long startMs = System.currentTimeMillis();
        awaitStatus(node, EVENTS, status -> status.path("lastCommitMs").asLong() > startMs);
    }

    private void awaitStatus(int node, String table, Predicate<JsonNode> condition) {
        await("the table " + table).untilAsserted(() -> {
            JsonNode status = reader(node).status(table);
            if (status.path("state").asText().equals("stopped")
                    || status.path("missedOffsets").asLong() > 0)
                throw new IllegalStateException("the table cannot catch up: " + status);
            assertThat(condition).as("%s", status).accepts(status);
        });
    }

    /// Fails if a key has two rows, or a value was converted wrongly.
    private Map<String, String> states() {
        return reader(3)
                .rows(STATES)
                .path(STATES)
                .valueStream()
                .peek(row -> assertThat(row.path("w").asDouble(-1))
                        .isEqualTo(row.path("n").asLong()
                                + (row.path("half").asText().equals("True") ? 0.5 : 0)))
                .collect(Collectors.toMap(
                        row -> row.path("_key").asText(),
                        row -> row.path("_value").asText()));
    }

    private TableReader reader(int node) {
        return new TableReader(cluster.node(node), bucket);
    }

    private static ConditionFactory await(String what) {
        return ClusterProcess.await(what).pollInSameThread();
    }
}
