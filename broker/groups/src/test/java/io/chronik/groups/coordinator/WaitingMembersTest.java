package io.chronik.groups.coordinator;

import static io.chronik.groups.coordinator.GroupNode.await;
import static io.chronik.groups.coordinator.GroupNode.context;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.coordinators.InMemoryCoordinatorLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Whoever waits for a group is answered, also when the group forgets him.
class WaitingMembersTest {
    private static final int REBALANCE_DELAY_MS = 3_000;

    private final VirtualTime time = new VirtualTime();
    private final GroupNode node = new GroupNode(
                    new InMemoryCoordinatorLog(),
                    Map.of("group.initial.rebalance.delay.ms", Integer.toString(REBALANCE_DELAY_MS)),
                    time)
            .started();

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aMemberThatJoinsAgainWhileItWaitsIsAnsweredTwice() {
        // Given
        String member = newMember();
        CompletableFuture<JoinGroupResponseData> first = join(member);
        CompletableFuture<JoinGroupResponseData> second = join(member);
        settle();

        // When
        time.advanceClock(REBALANCE_DELAY_MS);

        // Then
        assertThat(await(second).generationId()).isEqualTo(1);
        assertThat(await(first).generationId()).isEqualTo(1);
    }

    @Test
    void aMemberThatSyncsAgainWhileItWaitsIsAnsweredTwice() {
        // Given two members, of whom one follows
        String one = newMember();
        String other = newMember();
        CompletableFuture<JoinGroupResponseData> joined = join(one);
        var _ = join(other);
        settle();
        for (int i = 0; i < 2; i++) { // The second member prolongs the delay once
            time.advanceClock(REBALANCE_DELAY_MS);
            settle();
        }
        String leader = await(joined).leader();
        String follower = leader.equals(one) ? other : one;

        // When
        CompletableFuture<SyncGroupResponseData> first = sync(follower);
        CompletableFuture<SyncGroupResponseData> second = sync(follower);
        CompletableFuture<SyncGroupResponseData> last = sync(leader);

        // Then
        assertThat(List.of(await(last), await(second), await(first)))
                .allSatisfy(answer -> assertThat(answer.errorCode()).isZero());
    }

    @Test
    void allThatAMemberAskedIsAnsweredWhenThePartitionGoes() {
        // Given
        String member = newMember();
        CompletableFuture<JoinGroupResponseData> first = join(member);
        CompletableFuture<JoinGroupResponseData> second = join(member);
        settle();

        // When
        node.resign(node.coordinator.partitionFor("g"), 1);

        // Then
        assertThat(Errors.forCode(await(second).errorCode())).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(Errors.forCode(await(first).errorCode())).isEqualTo(Errors.NOT_COORDINATOR);
    }

    private String newMember() {
        JoinGroupResponseData told = await(join(""));
        assertThat(Errors.forCode(told.errorCode())).isEqualTo(Errors.MEMBER_ID_REQUIRED);
        return told.memberId();
    }

    private CompletableFuture<JoinGroupResponseData> join(String memberId) {
        JoinGroupRequestProtocolCollection protocols = new JoinGroupRequestProtocolCollection();
        protocols.add(new JoinGroupRequestProtocol().setName("range"));
        return node.groups.joinGroup(
                context(ApiKeys.JOIN_GROUP),
                new JoinGroupRequestData()
                        .setGroupId("g")
                        .setMemberId(memberId)
                        .setSessionTimeoutMs(10_000)
                        .setRebalanceTimeoutMs(60_000)
                        .setProtocolType("consumer")
                        .setProtocols(protocols));
    }

    private CompletableFuture<SyncGroupResponseData> sync(String memberId) {
        return node.groups.syncGroup(
                context(ApiKeys.SYNC_GROUP),
                new SyncGroupRequestData().setGroupId("g").setMemberId(memberId).setGenerationId(1));
    }

    /// What was asked before has been taken: a partition's requests have their turns, and this one is refused at once.
    private void settle() {
        await(node.groups.heartbeat(
                context(ApiKeys.HEARTBEAT),
                new HeartbeatRequestData().setGroupId("g").setMemberId("nobody")));
    }
}
