package io.chronik.groups.coordinator;

import static io.chronik.groups.coordinator.GroupNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.CoordinatorThreads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class FailedLeavesTest {
    private final VirtualTime time = new VirtualTime();
    private final FaultyLog log = new FaultyLog();

    @Test
    void aMemberWhoseLeaveIsNotWrittenStillExpires() {
        // Given
        GroupSettings settings = GroupNode.settings(Map.of());
        var groups = new Groups(
                settings,
                log,
                CoordinatorThreads.of("group", time, () -> time),
                ports -> KafkaGroupCoordinator.on(
                        ports,
                        1,
                        settings,
                        Optional.empty(),
                        MemoryPool.unlimited(MemoryKind.GROUPS),
                        new InMemoryShareStates().ports()));
        try (GroupNode node = new GroupNode(log, groups)) {
            node.started();
            node.addTopic("t", 1);
            var context = GroupNode.context(ApiKeys.CONSUMER_GROUP_HEARTBEAT);
            var beat = new ConsumerGroupHeartbeatRequestData()
                    .setGroupId("g")
                    .setMemberId("m")
                    .setRebalanceTimeoutMs(1_000)
                    .setSubscribedTopicNames(List.of("t"))
                    .setTopicPartitions(List.of());
            await(groups.consumerGroupHeartbeat(context, beat));

            // When
            log.failNext("append");
            var left = await(
                    groups.consumerGroupHeartbeat(context, beat.duplicate().setMemberEpoch(-1)));

            // Then
            assertThat(left.errorCode()).isNotZero();
            await().until(() -> {
                time.advanceClock(45_000);
                return await(groups.consumerGroupDescribe(context, List.of("g")))
                        .getFirst()
                        .groupState()
                        .equals("Empty");
            });
        }
    }
}
