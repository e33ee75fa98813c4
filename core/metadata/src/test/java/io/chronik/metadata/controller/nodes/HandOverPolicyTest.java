package io.chronik.metadata.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.election.Elr;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class HandOverPolicyTest {
    private static final NodeCondition GOOD = NodeCondition.GOOD;
    private static final NodeCondition FULL = new NodeCondition(Impairment.DISK_FULL, 0, true, List.of());
    private static final NodeCondition SLOW = new NodeCondition(Impairment.DISK_SLOW, 600, false, List.of());

    private final HandOverPolicy policy = new HandOverPolicy(3, 2_000);
    private ClusterImage image =
            ClusterImage.EMPTY.apply(current(1)).apply(current(2)).apply(current(3));
    private long nowMs;

    private static Command current(int id) {
        return node(id, 1, MetadataVersions.OF_THIS_RELEASE.supported());
    }

    private static Command node(int id, long epoch, MetadataVersions.Supported versions) {
        return new Command.AddNode(new NodeImage(
                id,
                epoch,
                new Uuid(1, id),
                new Uuid(2, id),
                List.of(),
                null,
                NodeImage.State.ACTIVE,
                false,
                0,
                versions));
    }

    private static NodeCondition missing(Integer... nodes) {
        return new NodeCondition(Impairment.NONE, 0, false, List.of(nodes));
    }

    private Set<Integer> outAfter(long ms, NodeCondition... conditions) {
        Set<Integer> out = Set.of();
        for (long endMs = nowMs + ms; nowMs < endMs; nowMs += 500) {
            for (int id = 1; id <= conditions.length; id++)
                policy.onReport(image.node(id).orElseThrow(), conditions[id - 1], nowMs);
            out = policy.review(image, _ -> false, nowMs).keySet();
        }
        return out;
    }

    @Test
    void aNodeThatFailsAgainWaitsTwiceAsLong() {
        for (long waitMs : List.of(4_000L, 8_000L, 16_000L, 32_000L, 32_000L)) {
            assertThat(outAfter(1_000, SLOW, GOOD, GOOD)).isEmpty();
            assertThat(outAfter(500, SLOW, GOOD, GOOD)).containsExactly(1);
            assertThat(outAfter(waitMs - 500, GOOD, GOOD, GOOD)).containsExactly(1);
            assertThat(outAfter(500, GOOD, GOOD, GOOD)).isEmpty();
        }
    }

    @Test
    void nothingMovesToNodesThatAreNearlyAsBad() {
        NodeCondition nearly = new NodeCondition(Impairment.NONE, 300, true, List.of());
        assertThat(outAfter(9_000, SLOW, nearly, nearly)).isEmpty();
        assertThat(outAfter(9_000, FULL, nearly, nearly)).isEmpty();
    }

    @Test
    void aSlowNodeReturnsAtOnceWhenAnotherDies() {
        assertThat(outAfter(2_000, SLOW, GOOD, GOOD)).containsExactly(1);
        image = image.apply(new Command.FenceNode(2, 1));
        assertThat(outAfter(500, SLOW)).isEmpty();
    }

    @Test
    void ofTwoNodesThatMissEachOtherOneHandsOverUntilTheOtherIsFoundToBeTheCause() {
        assertThat(outAfter(9_000, missing(2), missing(1), GOOD)).containsExactly(2);
        assertThat(outAfter(1_500, missing(2, 3), missing(1), missing(1))).containsExactly(1);
    }

    @Test
    void aNewControllerLetsANodeReturnAfterTheWaitingPeriod() {
        image = image.apply(new Command.BeginShutdown(1, 1));
        assertThat(outAfter(4_000, GOOD, GOOD, GOOD)).containsExactly(1);
        assertThat(outAfter(500, GOOD, GOOD, GOOD)).isEmpty();
    }

    @Test
    void nothingMovesWhileANodeRunsAnEarlierRelease() {
        image = image.apply(node(2, 2, MetadataVersions.Supported.FIRST_ONLY));
        assertThat(outAfter(9_000, FULL, GOOD, GOOD)).isEmpty();
    }

    @Test
    void aLeaderThatHasShrunkTheIsrToItselfYieldsToEligibleReplicasButKeepsAnOnlyCopy() {
        // Given
        List<Integer> all = List.of(1, 2, 3);
        Elr eligible = PartitionImage.fresh(all, all).outside(List.of(1));
        PartitionImage shrunk =
                new PartitionImage(all, List.of(), List.of(), List.of(1), 1, 0, 1, PartitionImage.NEVER, eligible);
        image = image.apply(new Command.CreateTopic(
                "t", new Uuid(3, 3), List.of(shrunk, PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>()));

        // When
        for (Command command : lifecycle().beginShutdown(1, 1).commands()) image = image.apply(command);

        // Then
        assertThat(image.topic("t").orElseThrow().partitions())
                .map(PartitionImage::leader)
                .containsExactly(PartitionImage.NO_LEADER, 1);
        assertThat(lifecycle().isNeeded(1)).isFalse();
        image = image.apply(new Command.FenceNode(2, 1)).apply(new Command.FenceNode(3, 1));
        assertThat(lifecycle().isNeeded(1)).isTrue();
    }

    private NodeLifecycle lifecycle() {
        return new NodeLifecycle(image, new ControllerSettings(1, 3, true, Map.of()), new KafkaConfigCatalog());
    }
}
