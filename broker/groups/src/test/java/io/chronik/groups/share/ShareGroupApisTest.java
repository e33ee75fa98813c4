package io.chronik.groups.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.groups.api.GroupServer;
import io.chronik.groups.coordinator.InMemoryShareStates;
import io.chronik.harness.Deadline;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TrashCommand;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.SharePartitionKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShareGroupApisTest {
    private static final String GROUP = "workers";
    private static final int INTERVAL_MS = 5_000;

    private final GroupServer server = new GroupServer();
    private final Uuid orders = server.metadata.addTopic("orders", 2).id();

    @BeforeEach
    void finalizeUpgrade() {
        server.metadata.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.QUEUES));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static ShareGroupHeartbeatRequestData joining(String member, String topic) {
        return new ShareGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId(member)
                .setSubscribedTopicNames(List.of(topic));
    }

    private ShareGroupHeartbeatResponseData heartbeat(ShareGroupHeartbeatRequestData request) {
        return server.ask(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, request, ShareGroupHeartbeatResponseData.class);
    }

    private ShareGroupHeartbeatResponseData heartbeat(String member, int epoch) {
        return heartbeat(new ShareGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId(member)
                .setMemberEpoch(epoch));
    }

    private static List<Integer> partitionsIn(ShareGroupHeartbeatResponseData response) {
        return response.assignment() == null
                ? List.of()
                : response.assignment().topicPartitions().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .toList();
    }

    /// The coordinator hears of a change of the metadata a moment later.
    private void beatUntilAssigned(ShareGroupHeartbeatResponseData last, int partitionCount) {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Deadline.ms());
        while (partitionsIn(last).size() < partitionCount) {
            assertThat(last.errorCode()).isZero();
            assertThat(System.nanoTime() - deadlineNs).isNegative();
            last = heartbeat(last.memberId(), last.memberEpoch());
        }
    }

    private Map<Integer, Long> startOffsets(Uuid topicId) {
        return server.shares.startOffsets.entrySet().stream()
                .filter(entry -> entry.getKey().topicId().equals(topicId))
                .collect(Collectors.toMap(entry -> entry.getKey().partition(), Map.Entry::getValue));
    }

    private AlterShareGroupOffsetsResponseData reset(int partition, long offset) {
        var request = new AlterShareGroupOffsetsRequestData().setGroupId(GROUP);
        request.topics()
                .add(new AlterShareGroupOffsetsRequestTopic()
                        .setTopicName("orders")
                        .setPartitions(List.of(new AlterShareGroupOffsetsRequestPartition()
                                .setPartitionIndex(partition)
                                .setStartOffset(offset))));
        return server.ask(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0, request, AlterShareGroupOffsetsResponseData.class);
    }

    private short deleteGroup() {
        var request = new DeleteGroupsRequestData().setGroupsNames(List.of(GROUP));
        return server.ask(ApiKeys.DELETE_GROUPS, 2, request, DeleteGroupsResponseData.class)
                .results()
                .find(GROUP)
                .errorCode();
    }

    @Test
    void membersOfANewGroupGetPartitionsWithTheirFirstResponse() {
        var first = heartbeat(joining("a", "orders"));
        var second = heartbeat(joining("b", "orders"));

        assertThat(partitionsIn(first)).containsExactlyInAnyOrder(0, 1);
        assertThat(first.heartbeatIntervalMs()).isEqualTo(INTERVAL_MS);
        assertThat(partitionsIn(second)).isNotEmpty();
        assertThat(startOffsets(orders)).isEqualTo(Map.of(0, -1L, 1, -1L));
    }

    @Test
    void afterAFailedCreationTheMemberComesBackSoonAndIsAssigned() {
        // Given
        server.shares.available = CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception());
        var failed = heartbeat(joining("a", "orders"));
        server.shares.available = CompletableFuture.completedFuture(null);
        // When
        var next = heartbeat("a", failed.memberEpoch());
        // Then
        assertThat(partitionsIn(failed)).isEmpty();
        assertThat(failed.heartbeatIntervalMs()).isLessThan(1_000);
        assertThat(partitionsIn(next)).containsExactlyInAnyOrder(0, 1);
        assertThat(startOffsets(orders)).isEqualTo(Map.of(0, -1L, 1, -1L));
    }

    @Test
    void aPartitionThatIsAddedLaterStartsAtItsFirstRecord() {
        // Given
        var joined = heartbeat(joining("a", "orders"));
        // When
        addPartition();
        beatUntilAssigned(joined, 3);
        // Then
        assertThat(startOffsets(orders)).isEqualTo(Map.of(0, -1L, 1, -1L, 2, 0L));
    }

    @Test
    void aPartitionThatAResetLeavesOutStartsByTheSettingUnlessItIsAddedAfterwards() {
        // Given
        assertThat(reset(0, 30).errorCode()).isZero();
        addPartition();
        // When
        beatUntilAssigned(heartbeat(joining("a", "orders")), 3);
        // Then
        assertThat(startOffsets(orders)).isEqualTo(Map.of(0, 30L, 1, -1L, 2, 0L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"latest", "earliest"})
    void aGroupWithoutMembersCoversAnAddedPartitionUnasked(String setting) {
        // Given
        server.metadata.apply(new Command.SetConfig(
                new ConfigResource(ConfigResource.Type.GROUP, GROUP),
                new TreeMap<>(Map.of("share.auto.offset.reset", setting)),
                List.of()));
        joinAndLeave();
        // When
        addPartition();
        // Then
        eventually(() -> startOffsets(orders).size() == 3);
        assertThat(lags()).containsEntry(2, InMemoryShareStates.END_OFFSET);
    }

    @Test
    void aNewCoordinatorCoversAPartitionThatWasAddedBeforeItLoaded() {
        joinAndLeave();

        server.failOver(this::addPartition);

        eventually(() -> startOffsets(orders).equals(Map.of(0, -1L, 1, -1L, 2, 0L)));
    }

    @Test
    void aPartitionWithoutAStateIsReportedAndCoveredAfterTheOutage() {
        // Given
        joinAndLeave();
        server.shares.available = CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception());
        addPartition();
        eventually(() -> described().size() == 3);
        var during = described();
        // When
        server.shares.available = CompletableFuture.completedFuture(null);
        // Then
        assertThat(during.getLast().errorCode()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE.code());
        eventually(() -> startOffsets(orders).equals(Map.of(0, -1L, 1, -1L, 2, 0L)));
    }

    @Test
    void aTopicThatAppearsDuringAFailoverStartsAtItsFirstRecord() {
        // Given
        var waiting = heartbeat(joining("a", "later"));
        // When
        server.failOver(() -> server.metadata.addTopic("later", 1));
        beatUntilAssigned(waiting, 1);
        // Then
        assertThat(startOffsets(
                        server.metadata.image().topic("later").orElseThrow().id()))
                .isEqualTo(Map.of(0, 0L));
    }

    @Test
    void aPartitionThatAResetLeavesOutStartsByTheSettingAfterAFailover() {
        // Given
        reset(0, 30);
        // When
        server.failOver(() -> {});
        beatUntilAssigned(heartbeat(joining("a", "orders")), 2);
        // Then
        assertThat(startOffsets(orders)).isEqualTo(Map.of(0, 30L, 1, -1L));
    }

    @Test
    void aPartitionThatIsAddedBeforeTheFirstStatesAreStoredStartsAtItsFirstRecord() {
        // Given
        server.shares.available = CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception());
        var failed = heartbeat(joining("a", "orders"));
        // When
        server.failOver(this::addPartition);
        eventually(() -> described().size() == 3);
        server.shares.available = CompletableFuture.completedFuture(null);
        beatUntilAssigned(failed, 3);
        // Then
        assertThat(startOffsets(orders)).isEqualTo(Map.of(0, -1L, 1, -1L, 2, 0L));
    }

    @Test
    void anUndeletedTopicIsCoveredWhenItGrows() {
        // Given
        joinAndLeave();
        trashOrders();
        server.metadata.apply(new TrashCommand.RestoreTopic(orders, orders, "orders", new TreeMap<>()));
        // When
        addPartition();
        // Then
        eventually(() -> startOffsets(orders).equals(Map.of(0, -1L, 1, -1L, 2, 0L)));
    }

    @Test
    void deletedOffsetsIncludeAnAddedPartitionAndStayDeleted() {
        // Given
        joinAndLeave();
        addPartition();
        eventually(() -> described().size() == 3);
        var request = new DeleteShareGroupOffsetsRequestData()
                .setGroupId(GROUP)
                .setTopics(List.of(new DeleteShareGroupOffsetsRequestTopic().setTopicName("orders")));
        // When
        server.ask(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, 0, request, DeleteShareGroupOffsetsResponseData.class);
        // Then
        assertThat(listedTopics()).isEmpty();
        assertThat(server.shares.startOffsets).isEmpty();
    }

    @Test
    void aGroupThatIsDeletedWhileAPartitionIsCoveredLeavesNoState() {
        // Given
        joinAndLeave();
        CompletableFuture<Void> stored = new CompletableFuture<>();
        server.shares.available = stored;
        addPartition();
        eventually(() -> stored.getNumberOfDependents() > 0);
        server.shares.available = CompletableFuture.completedFuture(null);
        // When
        short deleted = deleteGroup();
        stored.complete(null);
        // Then
        assertThat(deleted).isZero();
        eventually(server.shares.startOffsets::isEmpty);
    }

    @Test
    void aResetOfAnUnknownPartitionCoversNothing() {
        reset(7, 0);

        assertThat(listedTopics()).isEmpty();
        assertThat(server.shares.startOffsets).isEmpty();
    }

    private void joinAndLeave() {
        List<PartitionImage> like =
                server.metadata.image().topic(orders).orElseThrow().partitions();
        server.metadata.apply(
                new Command.CreateTopic(Topic.SHARE_GROUP_STATE_TOPIC_NAME, Uuid.randomUuid(), like, new TreeMap<>()));
        beatUntilAssigned(heartbeat(joining("a", "orders")), 2);
        heartbeat("a", -1);
    }

    private void addPartition() {
        List<PartitionImage> known =
                server.metadata.image().topic(orders).orElseThrow().partitions();
        server.metadata.apply(new Command.AddPartitions(orders, known.size(), List.of(known.getFirst())));
    }

    private Map<Integer, Long> lags() {
        return described().stream()
                .collect(Collectors.toMap(partition -> partition.partitionIndex(), partition -> partition.lag()));
    }

    private List<DescribeShareGroupOffsetsResponsePartition> described() {
        return describedTopics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    @Test
    void aTopicThatAMemberWaitsForStartsAtItsFirstRecord() {
        // Given
        var waiting = heartbeat(joining("a", "later"));
        // When
        Uuid later = server.metadata.addTopic("later", 1).id();
        beatUntilAssigned(waiting, 1);
        // Then
        assertThat(waiting.heartbeatIntervalMs()).isLessThan(1_000);
        assertThat(startOffsets(later)).isEqualTo(Map.of(0, 0L));
    }

    @Test
    void aTopicThatIsReplacedBetweenTwoHeartbeatsStartsAtItsFirstRecord() {
        // Given
        var last = heartbeat(joining("a", "orders"));
        // When
        server.metadata.removeTopic("orders");
        Uuid replacement = server.metadata.addTopic("orders", 3).id();
        beatUntilAssigned(last, 3);
        // Then
        assertThat(startOffsets(replacement)).isEqualTo(Map.of(0, 0L, 1, 0L, 2, 0L));
    }

    @Test
    void aResetNeedsAnEmptyGroupAndShowsInTheLag() {
        // Given
        heartbeat(joining("a", "orders"));
        assertThat(reset(1, 30).errorCode()).isEqualTo(Errors.NON_EMPTY_GROUP.code());
        heartbeat("a", -1);
        // When
        assertThat(reset(1, 30).errorCode()).isZero();
        // Then
        assertThat(lags()).isEqualTo(Map.of(0, -1L, 1, InMemoryShareStates.END_OFFSET - 30));
    }

    @Test
    void theLagIncludesRedrivenJobsAndIsUnknownWithoutTheirCount() {
        // Given
        reset(1, 30);
        // When
        server.shares.redriven =
                CompletableFuture.completedFuture(Map.of(SharePartitionKey.getInstance(GROUP, orders, 1), 5L));
        var counted = lags();
        server.shares.redriven = CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception());
        // Then
        assertThat(counted).containsEntry(1, InMemoryShareStates.END_OFFSET - 30 + 5);
        assertThat(lags()).containsEntry(1, -1L);
    }

    @Test
    void aNegativePartitionIsUnknownAndDoesNotEnterTheGroup() {
        var result = reset(-1, 0).responses().find("orders").partitions().getFirst();

        assertThat(result.errorCode()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        assertThat(server.shares.startOffsets).isEmpty();
    }

    @Test
    void deletingAGroupRemovesItsStatesAndFreesItsMemory() {
        // Given
        heartbeat(joining("a", "orders"));
        heartbeat("a", -1);
        long usedBytes = server.memory.usedBytes();
        // When
        assertThat(deleteGroup()).isZero();
        // Then
        assertThat(server.shares.startOffsets).isEmpty();
        assertThat(usedBytes).isPositive();
        assertThat(server.memory.usedBytes()).isZero();
    }

    @Test
    void aGroupWithoutMembersListsAnUndeletedTopicAndDeletesItsStates() {
        // Given
        reset(0, 30);
        trashOrders();
        // When
        server.metadata.apply(new TrashCommand.RestoreTopic(orders, orders, "orders", new TreeMap<>()));
        // Then
        eventually(() -> listedTopics().contains("orders"));
        assertThat(deleteGroup()).isZero();
        assertThat(server.shares.startOffsets).isEmpty();
    }

    @Test
    void aGroupThatIsDeletedLeavesNoStateInTheTrash() {
        reset(0, 30);
        trashOrders();

        assertThat(deleteGroup()).isZero();

        assertThat(server.shares.startOffsets).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aGroupForgetsATopicThatIsPurgedOrGetsANewId(boolean purges) {
        // Given
        reset(0, 30);
        long usedBytes = server.memory.usedBytes();
        trashOrders();
        // When
        server.metadata.apply(
                purges
                        ? new TrashCommand.PurgeTopic(orders)
                        : new TrashCommand.RestoreTopic(orders, Uuid.randomUuid(), "other", new TreeMap<>()));
        // Then
        eventually(() -> server.memory.usedBytes() < usedBytes);
    }

    private void trashOrders() {
        server.metadata.apply(new TrashCommand.TrashTopic(orders, 1));
        eventually(() -> listedTopics().isEmpty());
    }

    private List<String> listedTopics() {
        return describedTopics().stream().map(topic -> topic.topicName()).toList();
    }

    private List<DescribeShareGroupOffsetsResponseTopic> describedTopics() {
        var request = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(GROUP)
                        .setTopics(null)));
        return server.ask(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, 1, request, DescribeShareGroupOffsetsResponseData.class)
                .groups()
                .getFirst()
                .topics();
    }

    private static void eventually(BooleanSupplier condition) {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Deadline.ms());
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadlineNs).isNegative();
            Thread.onSpinWait();
        }
    }

    @Test
    void aNewGroupIsRejectedAtTheMemoryLimit() {
        server.memory.setLimit(new MemoryLimit(MemoryKind.GROUPS, 1, 100_000, 1, 1));

        var rejected = heartbeat(joining("a", "orders"));

        assertThat(rejected.errorCode()).isEqualTo(Errors.POLICY_VIOLATION.code());
        assertThat(rejected.errorMessage()).contains(MemoryKind.GROUPS.setting());
        assertThat(reset(0, 0).errorCode()).isEqualTo(Errors.POLICY_VIOLATION.code());
    }

    @Test
    void beforeTheUpgradeIsFinalizedAMemberIsToldTheCommandAndNothingIsWritten() {
        server.metadata.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.OPERATIONS));

        var rejected = heartbeat(joining("a", "orders"));

        assertThat(rejected.errorCode()).isEqualTo(Errors.UNSUPPORTED_VERSION.code());
        assertThat(rejected.errorMessage()).contains("chronik cluster upgrade finalize");
        assertThat(server.metadata.created()).isEmpty();
    }
}
