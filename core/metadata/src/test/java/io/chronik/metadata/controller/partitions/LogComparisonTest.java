package io.chronik.metadata.controller.partitions;

import static io.chronik.metadata.controller.Images.CATALOG;
import static io.chronik.metadata.controller.Images.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.nodes.NodeLifecycle;
import io.chronik.metadata.controller.nodes.NodeRegistration;
import io.chronik.metadata.controller.trash.RestoreDecision;
import io.chronik.metadata.election.Elr;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LogComparisonTest {
    private static final PartitionKey KEY = new PartitionKey(new Uuid(4, 4), 0);
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final long LIVE_MS = 2_000;

    private final LogEnds logs = new LogEnds();
    private ClusterImage image = ClusterImage.EMPTY;
    private int processes;

    @BeforeEach
    void threeReplicasInSync() {
        ALL.forEach(node -> start(node, -1));
        image = image.apply(
                new Command.CreateTopic("t", KEY.topicId(), List.of(PartitionImage.fresh(ALL, ALL)), new TreeMap<>()));
    }

    @Test
    void afterAllCrashedTheLongerOfTwoLogsLeads() {
        crashAllAndStart(1, 2);
        report(1, 0, 90, 50);
        assertThat(state().hasLeader()).isFalse();

        report(2, 0, 100, 50);

        assertThat(state().leader()).isEqualTo(2);
        assertThat(state().isr()).containsExactly(2);
        assertThat(state().uncleanEpoch()).isEqualTo(PartitionImage.NEVER);
    }

    @Test
    void aCrashWhileTheTopicIsInTheTrashCountsToo() {
        image = image.apply(new TrashCommand.TrashTopic(KEY.topicId(), 0));
        crashAllAndStart(1, 2, 3);

        var restore = RestoreDecision.decide(
                new RestoreDecision.Request(KEY.topicId(), "t", KEY.topicId(), Map.of(), false, Map.of(), 0),
                image,
                SETTINGS,
                CATALOG);
        apply(restore);
        ALL.forEach(node -> report(node, 0, node == 1 ? 90 : 100, 50));

        assertThat(restore.reply().warnings()).isEmpty();
        assertThat(state().isr()).containsExactly(2, 3);
    }

    @Test
    void equalLogsAreInSyncAtOnceUnderThePreferredLeader() {
        crashAllAndStart(1, 2, 3);

        ALL.reversed().forEach(node -> report(node, 0, 100, 50));

        assertThat(state().leader()).isEqualTo(1);
        assertThat(state().isr()).isEqualTo(ALL);
        assertThat(state().elr()).isEqualTo(Elr.NONE);
    }

    @Test
    void aNewerEpochCountsMoreThanALongerLog() {
        crashAllAndStart(1, 2);
        report(1, 0, 120, 50);
        report(2, 1, 100, 50);

        assertThat(state().leader()).isEqualTo(2);
    }

    @Test
    void aLogThatRetentionHasEmptiedBeatsAShorterOne() {
        crashAllAndStart(1, 2);
        report(1, 0, 90, 50);
        report(2, -1, 100, 100);

        assertThat(state().leader()).isEqualTo(2);
    }

    @Test
    void aDamagedTailThatNoOtherCandidateHasDoesNotWin() {
        crashAllAndStart(1, 2);
        report(new LogEnd(1, state().leaderEpoch(), 0, 120, 50, 110, 0));
        report(2, 0, 100, 50);

        assertThat(state().leader()).isEqualTo(2);
    }

    @Test
    void aSingleCandidateWaitsHoweverLongItsPeersStayAway() {
        crashAllAndStart(1);

        report(new LogEnd(1, state().leaderEpoch(), 0, 100, 50, 0, Long.MAX_VALUE));

        assertThat(state().hasLeader()).isFalse();
    }

    @Test
    void theLastMemberIsComparedUnlessItWasAliveAlone() {
        configure("min.insync.replicas", "1");
        fence(3);
        fence(2);
        start(1, -1);
        report(1, 0, 90, 50);
        assertThat(state().hasLeader()).isFalse();

        start(2, -1);
        report(1, 0, 90, 50);
        report(2, 0, 100, 50);

        assertThat(state().leader()).isEqualTo(2);
    }

    @Test
    void withoutFsyncNoElectionIsUncleanUnlessTheTopicAllowsIt() {
        configure("chronik.durability", "page-cache");
        fence(3);
        crashAllAndStart(1, 2, 3);

        report(1, 0, 40, 40);
        report(2, 0, 45, 40);
        report(new LogEnd(3, state().leaderEpoch(), 0, 50, 50, 0, LIVE_MS));

        assertThat(state().hasLeader()).isFalse();
    }

    @Test
    void withoutFsyncTheCandidateThatKeptItsPowerIsWaitedFor() {
        configure("chronik.durability", "page-cache");
        crashAllAndStart(1, 2);
        report(1, 0, 40, 40);
        report(2, 0, 45, 40);
        assertThat(state().hasLeader()).isFalse();

        unfence(3);

        assertThat(state().leader()).isEqualTo(3);
    }

    @Test
    void reportsOfAnEarlierProcessOrLeaderEpochDoNotCount() {
        crashAllAndStart(1, 2);
        report(1, 0, 100, 50);
        start(1, -1);
        report(2, 0, 100, 50);
        report(new LogEnd(1, state().leaderEpoch() - 1, 0, 100, 50, 0, 0));

        assertThat(state().hasLeader()).isFalse();
    }

    @Test
    void onlyTheReplicaThatLeftBelowTheMinimumIsEligible() {
        fence(3);
        fence(2);
        fence(1);
        unfence(3);
        report(new LogEnd(3, state().leaderEpoch(), 0, 100, 50, 0, LIVE_MS));
        assertThat(state().hasLeader()).isFalse();

        unfence(2);
        report(2, 0, 100, 50);

        assertThat(state().leader()).isEqualTo(2);
        assertThat(state().elr().eligible()).containsExactly(1);
    }

    @Test
    void aCleanShutdownCountsOnlyForTheRegistrationThatItEnded() {
        fence(3);
        fence(2);
        long first = epoch(1);
        start(1, first);
        assertThat(state().leader()).isEqualTo(1);

        start(1, first);

        assertThat(state().hasLeader()).isFalse();
        assertThat(state().elr()).isEqualTo(new Elr(List.of(2), List.of(1)));
    }

    @Test
    void aCandidateThatLacksCommittedRecordsLosesEvenAnUncleanElection() {
        configure("min.insync.replicas", "1");
        fence(3);
        fence(2);
        image = image.apply(new Command.UpdateIsr(
                KEY.topicId(), 0, List.of(1), state().leaderEpoch(), state().partitionEpoch() + 1));
        start(1, -1);
        unfence(2);
        unfence(3);
        report(1, 0, 40, 40);
        report(2, 0, 60, 50);
        report(3, 0, 70, 50);
        assertThat(state().hasLeader()).isFalse();

        apply(ElectLeaders.decide(
                new ElectLeadersRequestData()
                        .setElectionType(ElectionType.UNCLEAN.value)
                        .setTopicPartitions(null),
                image,
                logs));

        assertThat(state().leader()).isEqualTo(3);
        assertThat(state().uncleanEpoch()).isEqualTo(state().leaderEpoch());
    }

    @Test
    void aTopicThatAllowsUncleanElectionsWaitsOnlyBriefly() {
        configure("unclean.leader.election.enable", "true");
        crashAllAndStart(1);
        report(1, 0, 100, 50);
        assertThat(state().hasLeader()).isFalse();

        report(new LogEnd(1, state().leaderEpoch(), 0, 100, 50, 0, LIVE_MS));

        assertThat(state().leader()).isEqualTo(1);
        assertThat(state().uncleanEpoch()).isEqualTo(state().leaderEpoch());
    }

    @Test
    void aClusterThatCanRollBackWritesNoEligibleReplicas() {
        image = image.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.TIERS));

        fence(3);
        fence(2);
        start(1, -1);

        assertThat(state().leader()).isEqualTo(1);
        assertThat(state().elr()).isEqualTo(Elr.NONE);
    }

    private void crashAllAndStart(int... nodes) {
        for (int node : nodes) register(node, -1);
        ALL.forEach(this::fence);
        for (int node : nodes) unfence(node);
    }

    private void start(int node, long cleanEpoch) {
        register(node, cleanEpoch);
        unfence(node);
    }

    private void register(int node, long cleanEpoch) {
        var process = new NodeRegistration(
                node,
                new Uuid(7, node),
                new Uuid(8, ++processes),
                List.of(),
                null,
                NodeRegistration.UNKNOWN,
                SETTINGS.metadataVersions().supported(),
                cleanEpoch);
        apply(new NodeLifecycle(image, SETTINGS, CATALOG).register(process, _ -> false));
    }

    private void fence(int node) {
        apply(new NodeLifecycle(image, SETTINGS, CATALOG).fence(node, epoch(node)));
    }

    private void unfence(int node) {
        apply(new NodeLifecycle(image, SETTINGS, CATALOG).unfence(node, epoch(node)));
    }

    private void configure(String name, String value) {
        image = image.apply(new Command.SetConfig(
                new ConfigResource(ConfigResource.Type.TOPIC, "t"), new TreeMap<>(Map.of(name, value)), List.of()));
    }

    private void report(int node, int lastEpoch, long endOffset, long highWatermark) {
        report(new LogEnd(node, state().leaderEpoch(), lastEpoch, endOffset, highWatermark, 0, 0));
    }

    private void report(LogEnd log) {
        logs.put(new LogEnds.Report(log.node(), epoch(log.node()), Map.of(KEY, log)));
        apply(new Decision<>(new LogComparison(image, SETTINGS, CATALOG, LIVE_MS).decide(List.of(KEY), logs), true));
    }

    private void apply(Decision<?> decision) {
        for (Command command : decision.commands()) {
            SETTINGS.metadataVersions().check(command, image);
            image = image.apply(command);
        }
    }

    private long epoch(int node) {
        return image.node(node).orElseThrow().epoch();
    }

    private PartitionImage state() {
        return KEY.in(image).orElseThrow();
    }
}
