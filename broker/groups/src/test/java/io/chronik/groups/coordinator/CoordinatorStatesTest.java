package io.chronik.groups.coordinator;

import static io.chronik.groups.coordinator.GroupNode.await;
import static io.chronik.groups.coordinator.GroupNode.errorOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.chronik.coordinators.InMemoryCoordinatorLog;
import io.chronik.metadata.ClusterImage;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.junit.jupiter.api.Test;

class CoordinatorStatesTest {
    @Test
    void nothingRunsBeforeTheTopicExists() {
        try (GroupNode node = new GroupNode()) {
            // Given
            node.addTopic("t", 3);

            // When
            CompletableFuture<OffsetCommitResponseData> commit = node.commit("g", "t", 1);

            // Then
            assertThat(node.coordinator.started()).isFalse();
            assertThatThrownBy(() -> await(commit)).hasCauseInstanceOf(CoordinatorNotAvailableException.class);
            assertThat(await(node.groups.statuses(ClusterImage.EMPTY))).isEmpty();
        }
    }

    @Test
    void aPartitionLedElsewhereIsNotOurs() {
        try (GroupNode node = new GroupNode()) {
            // Given
            node.addTopic(Topic.GROUP_METADATA_TOPIC_NAME, GroupNode.PARTITIONS);
            await(node.coordinator.whenStarted());

            // When
            OffsetCommitResponseData commit = await(node.commit("g", "t", 1));

            // Then
            assertThat(errorOf(commit)).isEqualTo(Errors.NOT_COORDINATOR);
        }
    }

    @Test
    void anElectionThatComesBeforeTheImageIsKept() {
        try (GroupNode node = new GroupNode()) {
            // Given
            for (int partition = 0; partition < GroupNode.PARTITIONS; partition++) node.elect(partition, 3);

            // When
            node.addTopic(Topic.GROUP_METADATA_TOPIC_NAME, GroupNode.PARTITIONS);

            // Then
            for (int partition = 0; partition < GroupNode.PARTITIONS; partition++) {
                await(node.coordinator.whenLoaded(partition));
            }
            assertThat(errorOf(await(node.commit("g", "t", 1)))).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void clientsAreToldToWaitWhileGroupsLoad() {
        // Given
        SlowLog log = new SlowLog();
        try (GroupNode first = new GroupNode(log, Map.of()).started()) {
            await(first.commit("g", "t", 7));
        }
        log.hold();
        try (GroupNode node = new GroupNode(log, Map.of())) {

            // When
            node.addTopic(Topic.GROUP_METADATA_TOPIC_NAME, GroupNode.PARTITIONS);
            for (int partition = 0; partition < GroupNode.PARTITIONS; partition++) node.elect(partition, 0);

            // Then
            await().until(() -> node.coordinator.started()
                    && errorOf(await(node.commit("g", "t", 8))) == Errors.COORDINATOR_LOAD_IN_PROGRESS);
            log.gate.release(Integer.MAX_VALUE);
            await(node.coordinator.whenLoaded(node.coordinator.partitionFor("g")));
            assertThat(node.committed("g", "t")).isEqualTo(7);
        }
    }

    @Test
    void theEndOfALoadThatWasGivenUpIsNotTakenForThatOfTheNext() {
        // Given
        SlowLog log = new SlowLog();
        try (GroupNode before = new GroupNode(log, Map.of()).started()) {
            await(before.commit("g", "t", 7));
        }
        log.hold();
        try (GroupNode node = new GroupNode(log, Map.of())) {
            node.addTopic(Topic.GROUP_METADATA_TOPIC_NAME, GroupNode.PARTITIONS);
            await(node.coordinator.whenStarted());
            int partition = node.coordinator.partitionFor("g");
            node.elect(partition, 2);
            await().until(() -> log.asked.get() == 1);
            node.resign(partition, 3);
            node.elect(partition, 4);

            // When the first load has ended and the second has begun
            log.gate.release(2);
            await().until(() -> log.asked.get() == 3);

            // Then
            assertThat(errorOf(await(node.commit("g", "t", 8)))).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
            log.gate.release(Integer.MAX_VALUE - 10);
            await(node.coordinator.whenLoaded(partition));
            assertThat(node.committed("g", "t")).isEqualTo(7);
        }
    }

    @Test
    void aClosedCoordinatorSaysSoAndClosesTwice() {
        // Given
        GroupNode node = new GroupNode().started();
        node.log.holdHighWatermarks();
        CompletableFuture<OffsetCommitResponseData> waiting = node.commit("g", "t", 1);
        await().until(() -> node.log.appendCount() == 1);

        // When
        node.close();
        node.close();

        // Then
        assertThat(errorOf(await(waiting))).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(errorOf(await(node.commit("g", "t", 2)))).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void aTopicThatIsCreatedAnewStartsAnew() {
        try (GroupNode node = new GroupNode().started()) {
            // Given
            await(node.commit("g", "t", 1));
            node.removeTopic(node.image.topic(Topic.GROUP_METADATA_TOPIC_NAME).orElseThrow());
            for (int partition = 0; partition < GroupNode.PARTITIONS; partition++) node.resign(partition, 1);

            // When
            node.addTopic(Topic.GROUP_METADATA_TOPIC_NAME, 1);

            // Then
            await().ignoreExceptions()
                    .until(() -> node.coordinator.partitionFor("g") == 0 && node.coordinator.partitionFor("h") == 0);
        }
    }

    @Test
    void whoWaitsIsSentAwayWhenTheTopicIsDeleted() {
        VirtualTime time = new VirtualTime();
        try (GroupNode node = new GroupNode(
                        new InMemoryCoordinatorLog(), Map.of("group.initial.rebalance.delay.ms", "3000"), time)
                .started()) {
            // Given
            JoinGroupRequestProtocolCollection protocols = new JoinGroupRequestProtocolCollection();
            protocols.add(new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[0]));
            AuthorizableRequestContext context = new InternalContext(ApiKeys.JOIN_GROUP.id, 3);
            CompletableFuture<JoinGroupResponseData> waiting = node.groups.joinGroup(
                    context,
                    new JoinGroupRequestData()
                            .setGroupId("g")
                            .setProtocolType("consumer")
                            .setSessionTimeoutMs(10_000)
                            .setRebalanceTimeoutMs(10_000)
                            .setProtocols(protocols));
            node.commit("g", "t", 1).join(); // Behind the one above.
            assertThat(waiting).isNotDone();

            // When
            node.deleteOffsetsTopic();

            // Then
            assertThat(Errors.forCode(await(waiting).errorCode())).isEqualTo(Errors.NOT_COORDINATOR);
        }
    }

    @Test
    void aTopicThatIsDeletedWhileItLoadsIsForgotten() {
        // Given
        SlowLog log = new SlowLog();
        log.hold();
        try (GroupNode node = new GroupNode(log, Map.of())) {
            node.addTopic(Topic.GROUP_METADATA_TOPIC_NAME, GroupNode.PARTITIONS);
            for (int partition = 0; partition < GroupNode.PARTITIONS; partition++) node.elect(partition, 0);
            await().until(() -> log.asked.get() == 1);

            // When
            node.deleteOffsetsTopic();
            log.gate.release(Integer.MAX_VALUE);
            node.started();

            // Then
            assertThat(errorOf(await(node.commit("g", "t", 1)))).isEqualTo(Errors.NONE);
        }
    }

    /// From [#hold] on loads wait at a gate, as often as they ask for the bounds.
    private static final class SlowLog extends InMemoryCoordinatorLog {
        final Semaphore gate = new Semaphore(Integer.MAX_VALUE);
        final AtomicInteger asked = new AtomicInteger();

        void hold() {
            gate.drainPermits();
            asked.set(0);
        }

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // Others use the log while one waits.
        public Bounds bounds(TopicPartition partition) {
            asked.incrementAndGet();
            gate.acquireUninterruptibly();
            return super.bounds(partition);
        }
    }
}
