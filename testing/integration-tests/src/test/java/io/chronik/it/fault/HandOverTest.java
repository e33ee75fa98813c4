package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.cluster.network.ClusterNetwork;
import io.chronik.it.cluster.network.NetnsNetwork;
import io.chronik.it.fault.Machine.Fault;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Pages;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import io.chronik.it.wire.RawKafka;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// One of three machines goes bad under running producers. Each node leads some partitions and follows the others.
@Tag("fault")
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HandOverTest {
    private static final int PARTITIONS = 3;
    private static final long LIMIT_MS = 10_000;
    private static final int FAULT_SECONDS = Soak.length(3, 20);

    private final List<Machine> machines = new ArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private ClusterProcess cluster;

    /// The timeouts are the defaults, but set, so that other programs on the machine do not extend them.
    @BeforeAll
    void startCluster() throws IOException {
        cluster = ClusterProcess.of(
                3,
                TempDirs.create("chronik-it-hand-over"),
                NetnsNetwork.of(3),
                node -> node.set("transaction.state.log.num.partitions", "3")
                        .set("broker.session.timeout.ms", "2000")
                        .set("controller.quorum.fetch.timeout.ms", "1000"));
        for (int id : cluster.ids()) machines.add(new Machine(cluster, id));
        cluster.start().awaitHealthy(3);
    }

    @AfterEach
    void allNodesReturnByThemselves() {
        machines.forEach(Machine::repair);
        cluster.network().heal();
        cluster.resume();
        cluster.awaitHealthy(3);
        assertThat(cluster.ids()).allMatch(id -> cluster.node(id).isAlive());
    }

    @AfterAll
    void stopCluster() {
        if (cluster == null) return;
        machines.forEach(Machine::close);
        cluster.close();
        cluster.delete();
    }

    @Test
    void aControllerWithAFrozenDiskIsReplaced() throws IOException {
        writesResume(Fault.FROZEN_FILE_SYSTEM, cluster.raftLeader());
    }

    @Test
    void aLeaderThatFollowersCannotReachHandsOver() throws IOException {
        writesResume(Fault.INTERNAL_PORT_BLOCKED, notTheController());
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("faults")
    void writesResumeAfterAFaultOfTheController(Fault fault) throws IOException {
        writesResume(fault, cluster.raftLeader());
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("faults")
    void writesResumeAfterAFaultOfAnotherNode(Fault fault) throws IOException {
        writesResume(fault, notTheController());
    }

    @Test
    void aNodeWithAFullDiskSaysSoAndServesItsOnlyCopies() throws IOException {
        // Given
        Produced onlyCopies =
                new Produced(cluster.createTopic("only-copies", PARTITIONS, 1), PARTITIONS).add(cluster, 30);
        int full = cluster.others(cluster.raftLeader()).getLast();
        String http = cluster.node(full).httpAddress();

        // When
        writesResume(Fault.FULL_DISK, full);

        // Then
        ClusterProcess.await("the cause")
                .untilAsserted(
                        () -> assertThat(Pages.get(http, "/readyz").body()).contains("its disk is full"));
        assertThat(Pages.get(http, "/metrics").body())
                .contains("chronik_node_handed_over 1", "chronik_node_impaired{cause=\"disk_full\"} 1");
        assertThat(Cli.run(cluster, "cluster", "health").out()).contains("Node " + full + " has handed over");
        onlyCopies.assertAllThere(cluster);
    }

    @Test
    void aReplacedControllerThatWakesAloneResetsNoConsumer() {
        // Given
        String topic = cluster.createTopic("paused", PARTITIONS, 3);
        int stale = cluster.raftLeader();
        int partition = IntStream.range(0, PARTITIONS)
                .filter(index -> cluster.leaderOf(topic, index) == stale)
                .findFirst()
                .orElseThrow();
        Produced produced = new Produced(topic, PARTITIONS).add(cluster, PARTITIONS);
        cluster.node(stale).suspend();
        cluster.others(stale).forEach(peer -> cluster.network().cut(peer, stale, ClusterNetwork.Direction.BOTH));
        produced.add(cluster, PARTITIONS);
        var fetch = new FetchRequestData()
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(topic)
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()
                                .setPartition(partition)
                                .setFetchOffset(2)))));

        // When
        cluster.node(stale).resume();

        // Then
        ClusterProcess.await("the node to give up").until(() -> {
            try (RawKafka kafka = cluster.raw(stale)) {
                var response = kafka.wire().call(ApiKeys.FETCH, 10, fetch, FetchResponseData.class);
                assertThat(Errors.forCode(response.responses()
                                .getFirst()
                                .partitions()
                                .getFirst()
                                .errorCode()))
                        .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
                return true;
            } catch (UncheckedIOException closed) {
                return Pages.get(cluster.node(stale).httpAddress(), "/readyz").statusCode() != 200;
            }
        });
    }

    @Tag("nightly")
    @Test
    void nothingMovesWhenAllDisksAreSlow() throws IOException {
        String topic = cluster.createTopic("all-slow", PARTITIONS, 3);
        var before = cluster.describe(topic).partitions();
        try (RunningWriters writers = new RunningWriters(cluster, topic, PARTITIONS)) {
            writers.awaitAcksAfter(0);
            machines.forEach(machine -> machine.inject(Fault.SLOW_DISK));
            writers.awaitAcksAfter(Math.max(10, FAULT_SECONDS));
            assertThat(cluster.describe(topic).partitions()).isEqualTo(before);
        }
    }

    /// `-Dit.faults=REGEX` selects some.
    static Stream<Fault> faults() {
        return Stream.of(Fault.values()).filter(fault -> fault.name().matches(System.getProperty("it.faults", ".*")));
    }

    private int notTheController() {
        return cluster.others(cluster.raftLeader()).getFirst();
    }

    private void writesResume(Fault fault, int node) throws IOException {
        String role = node == cluster.raftLeader() ? "the controller" : "a node";
        try (RunningWriters writers =
                new RunningWriters(cluster, cluster.createTopic("hand-over", PARTITIONS, 3), PARTITIONS)) {
            writers.awaitAcksAfter(0);
            machines.get(node - 1).inject(fault);
            writers.awaitAcksAfter(FAULT_SECONDS);
            System.out.println(
                    "hand-over: " + fault + " on " + role + ": longest gaps in ms " + writers.longestGapsMs());
            assertThat(writers.longestGapsMs().values()).allMatch(gapMs -> gapMs < LIMIT_MS);
        }
    }
}
