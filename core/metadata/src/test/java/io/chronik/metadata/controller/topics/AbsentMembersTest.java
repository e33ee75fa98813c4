package io.chronik.metadata.controller.topics;

import static io.chronik.metadata.controller.Images.CATALOG;
import static io.chronik.metadata.controller.Images.SETTINGS;
import static io.chronik.metadata.controller.Images.applied;
import static io.chronik.metadata.controller.Images.nodes;
import static io.chronik.metadata.controller.Images.withTopic;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.Images;
import io.chronik.metadata.controller.nodes.UnregisterNode;
import io.chronik.metadata.controller.partitions.AlterReassignments;
import io.chronik.metadata.controller.partitions.RestoredPartitions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What is decided while a member is away must be right once it is back.
class AbsentMembersTest {
    static Stream<Command> absences() {
        return Stream.of(new Command.FenceNode(3, 3), new Command.BeginShutdown(3, 3));
    }

    @ParameterizedTest
    @MethodSource("absences")
    void aTopicGetsTheDefaultsOfTheWholeClusterAndEvenPreferredLeaders(Command absence) {
        ClusterImage image = withTopic(nodes(3).apply(absence), "orders", 30, -1);

        assertThat(partitions(image)).allSatisfy(state -> {
            assertThat(state.replicas()).containsExactlyInAnyOrder(1, 2, 3);
            assertThat(state.isr()).containsExactlyInAnyOrder(1, 2).contains(state.leader());
        });
        assertThat(SETTINGS.effective(CATALOG, image).topicValue("orders", "min.insync.replicas"))
                .hasValue("2");
        assertThat(partitions(image).stream()
                        .collect(groupingBy(state -> state.replicas().getFirst(), counting()))
                        .values())
                .containsExactly(10L, 10L, 10L);
        assertThat(partitions(image).stream()
                        .collect(groupingBy(PartitionImage::leader, counting()))
                        .values())
                .containsExactly(15L, 15L);
    }

    @Test
    void aDrainingNodeCountsUntilItIsRemoved() {
        ClusterImage draining = nodes(3).apply(new Command.DrainNode(3, true));
        ClusterImage removed = draining.apply(new Command.RemoveNode(3, 3));

        assertThat(partitions(withTopic(draining, "orders", 6, -1)))
                .allSatisfy(state -> assertThat(state.replicas()).hasSize(3).endsWith(3));
        assertThat(partitions(withTopic(removed, "orders", 6, -1)))
                .allSatisfy(state -> assertThat(state.replicas()).containsExactlyInAnyOrder(1, 2));
    }

    @Test
    void aNodeThatIsDownIsPreferredToADrainingOne() {
        ClusterImage image = nodes(4).apply(new Command.DrainNode(1, true)).apply(new Command.FenceNode(4, 4));

        assertThat(partitions(withTopic(image, "orders", 6, -1)))
                .allSatisfy(state -> assertThat(state.replicas()).containsExactlyInAnyOrder(2, 3, 4));
    }

    @Test
    void aRackThatIsDownGetsItsReplicas() {
        ClusterImage image = inRacks("a", "a", "b", "b", "c").apply(new Command.FenceNode(5, 5));

        assertThat(partitions(withTopic(image, "orders", 20, -1))).allSatisfy(state -> {
            assertThat(state.replicas().stream().map(id -> (id - 1) / 2)).containsExactlyInAnyOrder(0, 1, 2);
            assertThat(state.isr()).hasSize(2);
        });
    }

    @Test
    void spreadingOverRacksLeavesAMajorityInSync() {
        ClusterImage image = inRacks("a", "a", "a", "b", "c")
                .apply(new Command.FenceNode(4, 4))
                .apply(new Command.FenceNode(5, 5));

        assertThat(partitions(withTopic(image, "orders", 20, -1)))
                .allSatisfy(state -> assertThat(state.isr()).hasSize(2));
    }

    @Test
    void aVoterThatHasNotRegisteredGetsReplicasAndCanBeRemoved() {
        // Given
        var request = new CreateTopicsRequestData();
        request.topics().add(Images.topic("orders", 3, -1));

        // When
        ClusterImage image = applied(
                nodes(2),
                CreateTopics.decide(
                        request,
                        nodes(2),
                        SETTINGS.awaiting(Set.of(3)),
                        CATALOG,
                        _ -> new Uuid(1, 1),
                        PartitionMutationQuota.NONE));

        // Then
        assertThat(partitions(image)).allSatisfy(state -> {
            assertThat(state.replicas()).containsExactlyInAnyOrder(1, 2, 3);
            assertThat(state.isr()).containsExactlyInAnyOrder(1, 2);
        });
        assertThat(partitions(applied(image, UnregisterNode.decide(3, image, SETTINGS, CATALOG))))
                .allSatisfy(state -> assertThat(state.replicas()).containsExactlyInAnyOrder(1, 2));
    }

    @Test
    void partitionsThatAreAddedDuringAReassignmentGetNoExtraReplica() {
        // Given
        ClusterImage image = withTopic(nodes(3), "orders", 1, 1);
        TopicImage topic = image.topic("orders").orElseThrow();
        PartitionImage first = topic.partitions().getFirst();
        image = image.apply(new Command.AssignPartition(
                topic.id(),
                0,
                AlterReassignments.begin(image, first, List.of(first.leader() % 3 + 1))
                        .orElseThrow()));
        var request = new CreatePartitionsRequestData();
        request.topics()
                .add(new CreatePartitionsTopic().setName("orders").setCount(2).setAssignments(null));

        // When
        image = applied(image, CreatePartitions.decide(request, image, PartitionMutationQuota.NONE, SETTINGS));

        // Then
        assertThat(partitions(image).getLast().replicas()).hasSize(1);
    }

    @Test
    void anUndeleteReplacesARemovedNodeWithOneThatIsDown() {
        ClusterImage image = nodes(3).apply(new Command.FenceNode(3, 3));
        PartitionImage trashed = PartitionImage.fresh(List.of(1, 2, 9), List.of(1, 2, 9));

        PartitionImage restored = new RestoredPartitions(image, 5).clean(trashed, List.of(1, 2));

        assertThat(restored.replicas()).containsExactly(1, 2, 3);
        assertThat(restored.isr()).containsExactly(1, 2);
    }

    private static ClusterImage inRacks(String... racks) {
        ClusterImage image = ClusterImage.EMPTY;
        for (int id = 1; id <= racks.length; id++)
            image = image.apply(new Command.AddNode(Images.node(id, racks[id - 1])));
        return image;
    }

    private static List<PartitionImage> partitions(ClusterImage image) {
        return image.topic("orders").orElseThrow().partitions();
    }
}
