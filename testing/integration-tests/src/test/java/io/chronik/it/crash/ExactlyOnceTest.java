package io.chronik.it.crash;

import static org.apache.kafka.clients.admin.TransactionState.COMPLETE_ABORT;
import static org.apache.kafka.clients.admin.TransactionState.COMPLETE_COMMIT;
import static org.apache.kafka.clients.admin.TransactionState.EMPTY;
import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.NetnsNetwork;
import io.chronik.it.crash.Nemesis.Kind;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import io.chronik.it.transactions.Copier;
import io.chronik.it.transactions.Visible;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Applications copy numbers from one topic to another in transactions, and abort some of them. Meanwhile,
/// coordinators are killed in each transaction state, and leaders are killed, paused and partitioned. The committed
/// output must always match the input: nothing is lost, partly committed, duplicated, or visible after an abort. No
/// partition waits for a transaction for longer than its timeout.
///
/// The nightly run copies at least 1,000,000 records, kills 20 coordinators in each state,
/// and kills, pauses and partitions 20 nodes each. The short run kills two
/// coordinators in any state. `-Dit.nodes=N` selects one cluster size, and `-Dit.seed=N` the seed. A failure prints
/// the seed and keeps the directory.
@Tag("chaos")
@Order(1) // One of the longest.
class ExactlyOnceTest {
    private static final int RECORDS = Soak.length(4_000, 1_000_000);
    private static final int HITS = Soak.length(0, 20);
    private static final int FAULTS = Soak.length(0, 20);
    private static final int KILLS = 2;
    private static final long SEED = Long.getLong("it.seed", System.nanoTime());
    private static final int PARTITIONS = 4;
    private static final List<String> COPIERS = List.of("copier-0", "copier-1", "copier-2");
    private static final String GROUP = "copiers";
    private static final int TIMEOUT_MS = 20_000;

    /// Between two more faults, when there are enough but not enough numbers yet.
    private static final Duration REST = Duration.ofSeconds(5);

    private final SplittableRandom random = new SplittableRandom(SEED);

    private static IntStream nodes() {
        int only = Integer.getInteger("it.nodes", 0);
        return only == 0 ? IntStream.of(1, 3) : IntStream.of(only);
    }

    @ParameterizedTest(name = "{0} nodes")
    @MethodSource("nodes")
    void whatIsCommittedIsTheInput(int nodes) {
        Path directory = TempDirs.create("chronik-it-exactly-once");
        System.out.println("chaos: exactly once, seed " + SEED + ", " + nodes + " nodes, " + directory);
        try (ClusterProcess cluster =
                ClusterProcess.of(nodes, directory, NetnsNetwork.of(nodes), ExactlyOnceTest::settings)) {
            try {
                run(cluster.start(), nodes);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "seed " + SEED + ", directory kept: " + directory + ": " + e + "\n" + cluster.tails(), e);
            }
        }
        TempDirs.delete(directory);
    }

    /// A copier that can't say that it leaves is replaced soon.
    private static void settings(NodeProcess node) {
        node.set("group.consumer.min.session.timeout.ms", "6000")
                .set("group.consumer.session.timeout.ms", "6000")
                .set("group.consumer.min.heartbeat.interval.ms", "1000")
                .set("group.consumer.heartbeat.interval.ms", "1000")
                .set("transaction.state.log.segment.bytes", "1048576");
    }

    private void run(ClusterProcess cluster, int nodes) {
        String input = cluster.createTopic("input", PARTITIONS, nodes);
        String output = cluster.createTopic("output", PARTITIONS, nodes);
        NumbersLoad numbers =
                new NumbersLoad(cluster, input, PARTITIONS, RECORDS / PARTITIONS, Soak.NIGHTLY ? 1_000 : 250);
        CommittedReader reader = new CommittedReader(cluster, output, PARTITIONS);
        BlockedPartitions blocked = new BlockedPartitions(cluster, output, PARTITIONS, TIMEOUT_MS);
        List<Load> loads = new ArrayList<>(List.of(numbers, reader, blocked));
        for (String id : COPIERS) {
            // Each protocol of groups has its turn.
            Copier.Task task = new Copier.Task(input, output, id, GROUP, nodes == 1 ? "classic" : "consumer");
            loads.add(new CopierLoad(cluster, task, TIMEOUT_MS, random.nextLong()));
        }
        loads.forEach(Load::start);
        String faults;
        try {
            ClusterProcess.await("the first copies").until(reader::hasBegun);
            faults = makeFaults(cluster, output, loads, numbers);
            numbers.close();
            ClusterProcess.await("all numbers copied")
                    .atMost(Deadline.after(Duration.ofMinutes(3)))
                    .until(() ->
                            loads.stream().anyMatch(load -> load.failure() != null) || reader.hasRead(numbers.count()));
        } finally {
            loads.forEach(Load::stop);
            loads.forEach(Load::close);
        }
        assertAllWell(loads);
        awaitEnded(cluster, input, numbers.count());
        assertCopied(cluster, output, numbers.count());
        for (int id : cluster.ids()) {
            assertThat(cluster.node(id).logLines())
                    .as("log of node %d", id)
                    .noneMatch(line -> line.contains("Invariant") || line.contains("OutOfMemoryError"));
        }
        System.out.println("chaos: exactly once, " + PARTITIONS * numbers.count() + " records on " + nodes + " nodes; "
                + faults + "; a partition was blocked for " + blocked.longestMs() + " ms at most");
    }

    /// Until there were enough of each, and all numbers are written.
    private String makeFaults(ClusterProcess cluster, String topic, List<Load> loads, NumbersLoad numbers) {
        CoordinatorKills kills = new CoordinatorKills(cluster, COPIERS, random.nextLong());
        Nemesis nemesis = new Nemesis(cluster, new ClusterHistory(), random.nextLong());
        List<Kind> others = new ArrayList<>(
                nemesis.schedule(Map.of(Kind.KILL_LEADER, FAULTS, Kind.STOP, FAULTS, Kind.CUT, FAULTS)));
        int killed = 0;
        while (true) {
            boolean enough = others.isEmpty() && killed >= KILLS && kills.hadEach(HITS);
            if (enough && numbers.hasEnough(REST)) break;
            if (!others.isEmpty() && random.nextInt(3) == 0) {
                nemesis.make(others.removeLast(), topic, PARTITIONS);
            } else {
                kills.kill(HITS);
                killed++;
            }
            cluster.awaitHealthy(cluster.ids().size());
            assertAllWell(loads);
        }
        return kills + (FAULTS == 0 ? "" : ", leaders killed, nodes stopped and cut off " + FAULTS + " times each");
    }

    private static void assertAllWell(List<Load> loads) {
        loads.forEach(load -> assertThat(load.failure()).as(load.name()).isNull());
    }

    /// No transaction is left open, also none that its producer has left, and the group has read all of the input.
    private static void awaitEnded(ClusterProcess cluster, String input, int count) {
        ClusterProcess.await("the end of all transactions")
                .atMost(Deadline.after(Duration.ofMillis(TIMEOUT_MS)))
                .untilAsserted(() -> {
                    assertThat(Clients.get(cluster.admin()
                                            .describeTransactions(COPIERS)
                                            .all())
                                    .values())
                            .extracting(TransactionDescription::state)
                            .isSubsetOf(EMPTY, COMPLETE_COMMIT, COMPLETE_ABORT);
                    Map<TopicPartition, OffsetAndMetadata> read = Clients.get(
                            cluster.admin().listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata());
                    assertThat(read).hasSize(PARTITIONS).allSatisfy((partition, offset) -> {
                        assertThat(partition.topic()).isEqualTo(input);
                        assertThat(offset.offset()).isEqualTo(count);
                    });
                });
    }

    private static void assertCopied(ClusterProcess cluster, String output, int count) {
        int[] next = new int[PARTITIONS];
        Visible.read(cluster, output, READ_COMMITTED, record -> {
            int expected = next[record.partition()]++;
            assertThat(record.value())
                    .as("the next number in partition %d, at offset %d", record.partition(), record.offset())
                    .isEqualTo(Integer.toString(expected));
        });
        assertThat(next).containsOnly(count);
    }
}
