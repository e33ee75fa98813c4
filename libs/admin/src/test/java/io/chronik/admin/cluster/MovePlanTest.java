package io.chronik.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovePlanTest {
    private static final Node ONE = new Node(1, "a", 1, "r1");
    private static final Node TWO = new Node(2, "b", 1, "r2");
    private static final Node THREE = new Node(3, "c", 1, "r3");
    private static final Node FOUR = new Node(4, "d", 1, "r3");
    private static final Node FIVE = new Node(5, "e", 1, "r1");

    private static MovePlan away(int node, List<TopicDescription> topics, List<Node> targets) {
        return MovePlan.away(node, topics, targets, Map.of());
    }

    @ParameterizedTest
    @CsvSource({"1, '[3, 2, 4]'", "3, '[1, 2, 4]'", "4, '[1, 2, 3]'"})
    void aPartitionThatIsMovingKeepsItsReplicationFactor(int drained, String expected) {
        TopicPartition id = new TopicPartition("a", 0);
        var from3To4 = new PartitionReassignment(List.of(1, 2, 4, 3), List.of(4), List.of(3));
        var topics = List.of(topic("a", partition(0, ONE, TWO, FOUR, THREE)));

        MovePlan plan = MovePlan.away(drained, topics, List.of(ONE, TWO, THREE, FOUR), Map.of(id, from3To4));

        assertThat(plan.moves().get(id)).hasToString(expected);
        assertThat(plan.shrinks()).isEmpty();
    }

    @Test
    void theNewReplicaTakesTheOldOnesPosition() {
        MovePlan plan = away(2, List.of(topic("a", partition(0, ONE, TWO, THREE))), List.of(FOUR));
        assertThat(plan.moves()).containsEntry(new TopicPartition("a", 0), List.of(1, 4, 3));
        assertThat(plan.shrinks()).isEmpty();
    }

    @Test
    void rackThatHasNoneOfThePartitionIsPreferred() {
        // Given: 4 is in the rack of 3, 5 in the rack of 1
        TopicDescription topic = topic("a", partition(0, ONE, TWO), partition(1, THREE, TWO));

        // When
        MovePlan plan = away(2, List.of(topic), List.of(FOUR, FIVE));

        // Then
        assertThat(plan.moves())
                .containsEntry(new TopicPartition("a", 0), List.of(1, 4))
                .containsEntry(new TopicPartition("a", 1), List.of(3, 5));
    }

    @Test
    void replicasAreSpread() {
        TopicDescription topic = topic("a", partition(0, TWO), partition(1, TWO), partition(2, TWO), partition(3, TWO));
        MovePlan plan = away(2, List.of(topic), List.of(ONE, TWO, THREE));
        assertThat(plan.moves().values()).containsExactlyInAnyOrder(List.of(1), List.of(1), List.of(3), List.of(3));
    }

    @Test
    void partitionsOfOtherNodesDoNotMove() {
        MovePlan plan = away(2, List.of(topic("a", partition(0, ONE, THREE))), List.of(FOUR));
        assertThat(plan.size()).isZero();
    }

    @Test
    void aPartitionOnEveryNodeOnlyShrinks() {
        // Given
        List<TopicDescription> topics = List.of(topic("a", partition(0, ONE, TWO, THREE)));

        // When
        MovePlan plan = away(2, topics, List.of(ONE, TWO, THREE));

        // Then
        assertThat(plan.moves()).isEmpty();
        assertThat(plan.shrinks()).containsEntry(new TopicPartition("a", 0), List.of(1, 3));
        assertThat(plan.topicsBelowMinIsr(topic -> 2)).isEmpty();
        assertThat(plan.topicsBelowMinIsr(topic -> 3)).as("two of two").isEmpty();
    }

    @Test
    void onlyReplicaIsNeverGivenUp() {
        MovePlan plan = away(2, List.of(topic("a", partition(0, TWO))), List.of(TWO));
        assertThat(plan.topicsBelowMinIsr(topic -> 1)).containsExactly("a");
    }

    @Test
    void replicaThatIsNotInSyncDoesNotCount() {
        // Given: 3 lags
        TopicPartitionInfo lagging = new TopicPartitionInfo(0, ONE, List.of(ONE, TWO, THREE), List.of(ONE, TWO));
        TopicDescription topic = new TopicDescription("a", false, List.of(lagging));

        // When
        MovePlan plan = away(2, List.of(topic), List.of(ONE, TWO, THREE));

        // Then
        assertThat(plan.topicsBelowMinIsr(name -> 2)).containsExactly("a");
    }

    private static TopicDescription topic(String name, TopicPartitionInfo... partitions) {
        return new TopicDescription(name, false, List.of(partitions));
    }

    private static TopicPartitionInfo partition(int index, Node... replicas) {
        return new TopicPartitionInfo(index, replicas[0], Arrays.asList(replicas), Arrays.asList(replicas));
    }
}
