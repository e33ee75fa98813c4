package io.chronik.groups.coordinator;

import static io.chronik.groups.coordinator.GroupNode.await;
import static io.chronik.groups.coordinator.GroupNode.context;
import static io.chronik.groups.coordinator.StreamsRequests.description;
import static io.chronik.groups.coordinator.StreamsRequests.heartbeat;
import static io.chronik.groups.coordinator.StreamsRequests.join;
import static io.chronik.groups.coordinator.StreamsRequests.stateless;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.InMemoryCoordinatorLog;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StreamsGroupsTest {
    private static final long LIMIT_BYTES = 400_000;
    private static final Map<String, String> AT_ONCE = Map.of(
            "group.streams.initial.rebalance.delay.ms", "0",
            "group.streams.assignment.interval.ms", "0",
            "group.streams.assignor.offload.enable", "false");

    private final MemoryPool pool =
            new MemoryPool(new MemoryLimit(MemoryKind.GROUPS, 100, LIMIT_BYTES, 1, 1), (_, _) -> {});
    private final VirtualTime time = new VirtualTime();
    private final GroupNode node = new GroupNode(new InMemoryCoordinatorLog(), AT_ONCE, time, pool).started();
    private final StreamsGroups streams = new StreamsGroups(node.groups);

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aDescriptionSurvivesAFailoverAndIsNotRequestedAgain() {
        // Given
        addTopic("in", 2);
        var joined = send(join("app", "a", stateless("in")));
        Errors stored = store("app", "a", List.of("count"));
        send(join("app", "b", stateless("in")));
        long usedBytes = pool.usedBytes();

        // When
        failOver();

        // Then
        assertThat(joined.topologyDescriptionRequired()).isTrue();
        assertThat(stored).isEqualTo(Errors.NONE);
        assertThat(processors("app")).containsExactly("count");
        assertThat(pool.usedBytes()).isEqualTo(usedBytes);
        var third = send(join("app", "c", stateless("in")));
        assertThat(third.errorCode()).isZero();
        assertThat(third.topologyDescriptionRequired()).isFalse();
    }

    @Test
    void aMissingDescriptionIsRequestedAgainAfterAWait() {
        // Given
        addTopic("in", 1);
        int epoch = send(join("app", "a", stateless("in"))).memberEpoch();

        // When
        boolean atOnce = send(heartbeat("app", "a", epoch)).topologyDescriptionRequired();
        time.advanceClock(31_000);
        boolean later = send(heartbeat("app", "a", epoch)).topologyDescriptionRequired();

        // Then
        assertThat(atOnce).isFalse();
        assertThat(later).isTrue();
    }

    @Test
    void aDeletedGroupFreesItsMemoryAndLeavesNoDescription() {
        // Given
        addTopic("in", 2);
        int epoch = send(join("app", "a", stateless("in"))).memberEpoch();
        store("app", "a", List.of("count"));
        send(heartbeat("app", "a", epoch).setTaskOffsets(taskOffsets(2)).setTaskEndOffsets(taskOffsets(2)));
        send(heartbeat("app", "a", -1));

        // When
        await(node.groups.deleteGroups(context(ApiKeys.DELETE_GROUPS), List.of("app")));

        // Then
        assertThat(pool.usedBytes()).isZero();
        failOver();
        assertThat(pool.usedBytes()).isZero();
        assertThat(send(join("app", "a", stateless("in"))).topologyDescriptionRequired())
                .isTrue();
        assertThat(describe("app").topologyDescription()).isNull();
    }

    @Test
    void onlyAMemberCanDescribeAndOnlyTheCurrentTopology() {
        // Given
        send(join("app", "a", stateless("in")));
        var unknownType = description("app", "a", List.of("x"));
        unknownType
                .topologyDescription()
                .subtopologies()
                .getFirst()
                .nodes()
                .getFirst()
                .setNodeType((byte) 9);

        // Then
        assertThat(store("app", "stranger", List.of("x"))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(store("other", "a", List.of("x"))).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        assertThat(store("app", "", List.of("x"))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(store(description("app", "a", List.of("x")).setTopologyEpoch(7)))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(store(unknownType)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(describe("app").topologyDescription()).isNull();
    }

    @Test
    void aDescriptionBeyondItsLimitOrTheMemoryLimitIsRejectedAndTheOldOneStays() {
        // Given
        send(join("app", "a", stateless("in")));
        store("app", "a", List.of("count"));
        String name = "n".repeat(10_000);

        // When
        var tooLarge = await(streams.updateDescription(description("app", "a", Collections.nCopies(53, name))));
        var noRoom = await(streams.updateDescription(description("app", "a", Collections.nCopies(50, name))));

        // Then
        assertThat(List.of(tooLarge.errorCode(), noRoom.errorCode()))
                .containsOnly(Errors.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED.code());
        assertThat(tooLarge.errorMessage()).contains("at most 524288");
        assertThat(noRoom.errorMessage()).contains("memory limit");
        assertThat(processors("app")).containsExactly("count");
    }

    @Test
    void atTheLimitNewGroupsAreRejectedAndExistingOnesWork() {
        // Given
        addTopic("in", 1);

        // When
        assertThatThrownBy(() -> IntStream.range(0, 100).forEach(i -> send(join("g" + i, "a", stateless("in")))))
                .hasCauseInstanceOf(PolicyViolationException.class);

        // Then
        assertThat(pool.usedBytes()).isBetween(LIMIT_BYTES * 9 / 10, LIMIT_BYTES);
        assertThat(send(join("g0", "b", stateless("in"))).errorCode()).isZero();
    }

    @Test
    void tasksAreAdmittedWhenTheirSourceTopicAppears() {
        // Given
        int epoch = send(join("app", "a", stateless("wide"))).memberEpoch();

        // When
        addTopic("wide", 3_000);

        // Then
        assertThatThrownBy(() -> send(heartbeat("app", "a", epoch))).hasCauseInstanceOf(PolicyViolationException.class);
    }

    @Test
    void tasksAreAdmittedAgainWhenTheirSourceTopicGrows() {
        // Given
        addTopic("in", 1);
        var joined = send(join("app", "a", stateless("in")));

        // When
        addTopic("in", 3_000);

        // Then
        assertThat(joined.activeTasks()).hasSize(1);
        assertThatThrownBy(() -> send(heartbeat("app", "a", joined.memberEpoch())))
                .hasCauseInstanceOf(PolicyViolationException.class);
    }

    @Test
    void reportedTaskOffsetsCountAgainstTheLimit() {
        // Given
        addTopic("in", 1);
        int epoch = send(join("app", "a", stateless("in"))).memberEpoch();

        // Then
        assertThatThrownBy(() -> send(heartbeat("app", "a", epoch).setTaskOffsets(taskOffsets(3_000))))
                .hasCauseInstanceOf(PolicyViolationException.class);
    }

    @Test
    void anEmptyClassicGroupBecomesAStreamsGroupWithItsOffsets() {
        // Given
        addTopic("in", 1);
        await(node.commit("app", "in", 42));

        // When
        var joined = send(join("app", "a", stateless("in")));
        failOver();

        // Then
        assertThat(joined.activeTasks()).hasSize(1);
        assertThat(node.committed("app", "in")).isEqualTo(42);
        assertThat(await(node.groups.statuses(ClusterImage.EMPTY)))
                .containsExactly(new GroupStatus(
                        "app",
                        "streams",
                        "Stable",
                        Set.of("a"),
                        List.of(new GroupStatus.Offset(new TopicPartition("in", 0), 42))));
    }

    /// Images are applied one at a time, so the coordinator has the topic once the next image has arrived.
    private void addTopic(String name, int partitionCount) {
        GroupAdmission admission =
                await(node.groups.ask(shards -> CompletableFuture.completedFuture(shards.admission())));
        for (String topic : List.of(name, "after-" + name)) {
            TopicImage added = node.addTopic(topic, partitionCount);
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> admission.image().topic(added.id()).isPresent());
        }
    }

    private void failOver() {
        for (int partition = 0; partition < GroupNode.PARTITIONS; partition++) {
            node.resign(partition, 1);
            node.elect(partition, 2);
        }
        // A request stands behind the elections, and fails until all partitions are loaded.
        Awaitility.await()
                .pollInterval(Duration.ofMillis(2))
                .ignoreExceptions()
                .until(() -> await(node.groups.statuses(ClusterImage.EMPTY)) != null);
    }

    private StreamsGroupHeartbeatResponseData send(StreamsGroupHeartbeatRequestData request) {
        return await(streams.heartbeat(context(ApiKeys.STREAMS_GROUP_HEARTBEAT), request))
                .response();
    }

    private Errors store(String group, String member, List<String> processors) {
        return store(description(group, member, processors));
    }

    private Errors store(StreamsGroupTopologyDescriptionUpdateRequestData request) {
        return Errors.forCode(await(streams.updateDescription(request)).errorCode());
    }

    private DescribedGroup describe(String group) {
        return await(streams.describe(context(ApiKeys.STREAMS_GROUP_DESCRIBE), List.of(group), true))
                .getFirst();
    }

    private List<String> processors(String group) {
        return describe(group).topologyDescription().subtopologies().getFirst().nodes().stream()
                .map(processor -> processor.name())
                .toList();
    }

    private static List<TaskOffset> taskOffsets(int count) {
        return IntStream.range(0, count)
                .mapToObj(task -> new TaskOffset().setSubtopologyId("0").setPartition(task))
                .toList();
    }
}
