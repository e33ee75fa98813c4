package io.chronik.groups.coordinator;

import static io.chronik.groups.coordinator.GroupNode.await;
import static io.chronik.groups.coordinator.GroupNode.context;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.InMemoryCoordinatorLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GroupMemoryTest {
    private static final long LIMIT_BYTES = 200_000;
    private static final int SESSION_MS = 10_000;

    private final MemoryPool pool = new MemoryPool(limit(LIMIT_BYTES), (_, _) -> {});
    private final VirtualTime time = new VirtualTime();
    private final GroupNode node = new GroupNode(new InMemoryCoordinatorLog(), Map.of(), time, pool).started();

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void atTheLimitNewGroupsAreRejectedAndExistingOnesWork() {
        // Given
        int created = fill();

        // When
        List<Errors> existing = List.of(
                errorOf(node.commit("g0", "t", 9)),
                errorOf(node.commit("g0", "other", 1)),
                errorOf(join("g1", 3, 100)));
        Errors another = errorOf(join("new", 3, 100));

        // Then
        assertThat(created).isBetween(50, 100);
        assertThat(existing).containsOnly(Errors.NONE);
        assertThat(another).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(node.committed("g0", "t")).isEqualTo(9);
    }

    @Test
    void deletingGroupsFreesAllThatTheyTook() {
        // Given
        List<String> all = IntStream.range(0, fill()).mapToObj(i -> "g" + i).toList();

        // When
        await(node.groups.deleteGroups(context(ApiKeys.DELETE_GROUPS), all));

        // Then
        assertThat(pool.usedBytes()).isZero();
    }

    @Test
    void oneGroupCannotTakeTheWholeReserve() {
        // Given
        await(node.commit("quiet", "t", 1));

        // When
        int topics = 0;
        while (topics < 1_000 && errorOf(node.commit("runaway", "t" + topics, 1, "x".repeat(1_000))) == Errors.NONE)
            topics++;

        // Then
        assertThat(pool.usedBytes()).isBetween(LIMIT_BYTES, LIMIT_BYTES * 9 / 8);
        assertThat(errorOf(join("quiet", 3, 5_000))).isEqualTo(Errors.NONE);
    }

    @Test
    void theUnusedMemberIdsOfOneGroupCannotTakeTheWholeReserve() {
        // When
        int ids = 0;
        while (ids < 1_000 && errorOf(join("runaway", 9, 100)) == Errors.MEMBER_ID_REQUIRED) ids++;

        // Then
        assertThat(pool.usedBytes()).isBetween(LIMIT_BYTES, LIMIT_BYTES * 9 / 8);
    }

    @Test
    void aMemberCountsWithItsMetadataUntilItLeaves() {
        // Given
        String member = await(join("g", 3, 150_000)).memberId();
        Errors second = errorOf(join("h", 3, 150_000));

        // When
        await(node.groups.leaveGroup(
                context(ApiKeys.LEAVE_GROUP),
                new LeaveGroupRequestData()
                        .setGroupId("g")
                        .setMembers(List.of(new LeaveGroupRequestData.MemberIdentity().setMemberId(member)))));

        // Then
        assertThat(second).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(errorOf(join("h", 3, 150_000))).isEqualTo(Errors.NONE);
    }

    @Test
    void aMemberIdThatIsNeverUsedCountsUntilItsSessionTimesOut() {
        // Given
        await(node.commit("g", "t", 1));
        long before = pool.usedBytes();
        await(join("g", 9, 100));
        long pending = pool.usedBytes();

        // When
        time.advanceClock(SESSION_MS + 1);

        // Then
        assertThat(pending).isGreaterThan(before);
        assertThat(pool.usedBytes()).isLessThan(before + 100);
    }

    @Test
    void aRejectedConsumerIsToldTheLimit() {
        // Given
        var request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId("g")
                .setMemberId("m")
                .setRebalanceTimeoutMs(SESSION_MS)
                .setSubscribedTopicNames(List.of("t"))
                .setTopicPartitions(List.of());
        pool.add(LIMIT_BYTES - 1_000);

        // When
        var response = await(node.groups.consumerGroupHeartbeat(context(ApiKeys.CONSUMER_GROUP_HEARTBEAT), request));

        // Then
        assertThat(response.errorCode()).isEqualTo(Errors.POLICY_VIOLATION.code());
        assertThat(response.errorMessage()).contains("group 'g'", "chronik.memory.groups.percent");
    }

    @Test
    void groupsFarOverTheLimitAreLoadedAndKeepWorking() {
        // Given
        fill();
        long used = pool.usedBytes();
        for (int partition = 0; partition < GroupNode.PARTITIONS; partition++) node.resign(partition, 1);
        await(node.groups.listGroups(context(ApiKeys.LIST_GROUPS), new ListGroupsRequestData()));
        pool.setLimit(limit(LIMIT_BYTES / 4));

        // When
        for (int partition = 0; partition < GroupNode.PARTITIONS; partition++) node.elect(partition, 2);
        for (int partition = 0; partition < GroupNode.PARTITIONS; partition++)
            await(node.coordinator.whenLoaded(partition));

        // Then
        assertThat(pool.usedBytes()).isEqualTo(used);
        assertThat(errorOf(join("g1", 3, 100))).isEqualTo(Errors.NONE);
        assertThat(errorOf(node.commit("new", "t", 1))).isEqualTo(Errors.POLICY_VIOLATION);
    }

    @Test
    void theOffsetsOfATransactionCountUntilItIsAborted() {
        // Given
        GroupLedger ledger = new GroupLedger(pool);
        ledger.open();
        var key = new OffsetCommitKey().setGroup("g").setTopic("t");
        CoordinatorRecord offset =
                CoordinatorRecord.record(key, new ApiMessageAndVersion(new OffsetCommitValue(), (short) 3));
        ledger.onRecord(-1, offset);
        long committed = pool.usedBytes();

        // When
        ledger.onRecord(7, offset);
        ledger.onRecord(8, offset);
        long open = pool.usedBytes();
        ledger.onTransactionEnd(7, false);
        ledger.onTransactionEnd(8, true);

        // Then
        assertThat(open).isEqualTo(committed + 2 * GroupCosts.offset("t", 0, ""));
        assertThat(pool.usedBytes()).isEqualTo(committed);
    }

    /// Returns how many groups, `g0` and on, were admitted.
    private int fill() {
        int created = 0;
        while (created < 1_000 && errorOf(node.commit("g" + created, "t", 1)) == Errors.NONE) created++;
        return created;
    }

    private CompletableFuture<JoinGroupResponseData> join(String group, int version, int metadataBytes) {
        var request = new JoinGroupRequestData()
                .setGroupId(group)
                .setProtocolType("test")
                .setSessionTimeoutMs(SESSION_MS)
                .setRebalanceTimeoutMs(SESSION_MS);
        request.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                        .setName("range")
                        .setMetadata(new byte[metadataBytes]));
        return node.groups.joinGroup(
                context(new RequestHeader(ApiKeys.JOIN_GROUP, (short) version, "test", 1)), request);
    }

    private static Errors errorOf(CompletableFuture<?> response) {
        return await(response.handle((data, failure) -> switch (data) {
            case JoinGroupResponseData joined -> Errors.forCode(joined.errorCode());
            case OffsetCommitResponseData committed -> GroupNode.errorOf(committed);
            case null, default -> Errors.forException(failure);
        }));
    }

    private static MemoryLimit limit(long bytes) {
        return new MemoryLimit(MemoryKind.GROUPS, 10, 10 * bytes, 1, 1);
    }
}
