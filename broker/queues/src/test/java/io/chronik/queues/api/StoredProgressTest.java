package io.chronik.queues.api;

import static io.chronik.queues.api.QueueNode.errorOf;
import static io.chronik.queues.api.QueueNode.key;
import static io.chronik.queues.api.QueueNode.summary;
import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Backoff;
import io.chronik.metadata.Command;
import io.chronik.net.RecordedRequest;
import io.chronik.queues.deadletter.DeadLetterResumption;
import io.chronik.queues.partition.DeadLetterRange;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.partition.QueueSettings.Delay;
import io.chronik.queues.runtime.PartitionId;
import io.chronik.queues.runtime.PartitionStatus;
import io.chronik.queues.runtime.QueueConfig;
import io.chronik.replication.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredProgressTest extends OnQueueNode {
    private static final PartitionId FIRST = new PartitionId(QueueNode.TOPIC_ID, 0);

    @ParameterizedTest
    @CsvSource({
        "earliest, 0",
        "latest, 2",
        "by_duration:PT1M, 1",
        "by_duration:PT1S, 2",
        "by_duration:P999999999999D, 0"
    })
    void theOffsetResetIsStoredBeforeTheFirstResponse(String reset, long startOffset) {
        // Given
        node.store.initialize(key(0), -1);
        node.configure(new QueueConfig(QueueSettings.DEFAULTS, false, reset));
        node.produce(0, 1, 1);
        node.time.advance(100_000);
        node.produce(0, 1, 1);
        node.time.advance(10_000);
        node.store.hold();
        // When
        RecordedRequest request = ann.send(ann.requests.fetch(0));
        node.store.completeOne();
        node.time.settle();
        // Then
        assertThat(request.waits()).isTrue();
        node.store.completeOne();
        assertThat(node.store.startOffset(key(0))).isEqualTo(startOffset);
        assertThat(summary(request)).isEqualTo(startOffset == 2 ? "p0" : "p0 " + startOffset + "-1x1");
    }

    @Test
    void anAcknowledgementIsConfirmedOnlyWhenItIsStored() {
        node.produce(0, 2, 1);
        ann.fetch(0);
        node.produce(0, 1, 1);
        node.store.hold();

        RecordedRequest request = ann.send(ann.requests.fetchAcknowledging(0, 1, ACCEPT));

        assertThat(request.waits()).isTrue();
        node.store.resume();
        assertThat(summary(request)).isEqualTo("p0 2-2x1");
    }

    @Test
    void acknowledgementsThatArriveDuringAWriteShareTheNextOne() {
        // Given
        node.produce(0, 3, 1);
        ann.fetch(0);
        node.store.hold();
        // When
        RecordedRequest first = ann.send(ann.requests.acknowledge(0, 0, ACCEPT));
        RecordedRequest second = ann.send(ann.requests.acknowledge(1, 1, ACCEPT));
        RecordedRequest third = ann.send(ann.requests.acknowledge(2, 2, ACCEPT));
        node.store.completeOne();
        // Then
        assertThat(errorOf(first)).isEqualTo(Errors.NONE);
        assertThat(second.waits()).isTrue();
        node.store.completeOne();
        assertThat(errorOf(second)).isEqualTo(Errors.NONE);
        assertThat(errorOf(third)).isEqualTo(Errors.NONE);
        assertThat(node.store.writes).hasSize(2);
    }

    @Test
    void aFailedWriteIsReportedAndRepeated() {
        // Given
        node.produce(0, 1, 1);
        ann.fetch(0);
        node.store.failure = Errors.COORDINATOR_NOT_AVAILABLE;
        // When
        Errors error = ann.acknowledge(0, 0, ACCEPT);
        // Then
        assertThat(error).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(status().obstacle().orElseThrow().reason()).isEqualTo("state_writes");
        node.store.failure = Errors.NONE;
        node.time.advance(100);
        assertThat(node.store.startOffset(key(0))).isEqualTo(1);
        assertThat(status().obstacle()).isEmpty();
    }

    @Test
    void aFetchOutwaitsACoordinatorThatIsNotAvailable() {
        node.produce(0, 1, 1);
        node.store.failure = Errors.COORDINATOR_NOT_AVAILABLE;
        RecordedRequest request = ann.await();
        node.time.advance(1_000);

        node.store.failure = Errors.NONE;
        node.time.advance(100);

        assertThat(summary(request)).isEqualTo("p0 0-0x1");
    }

    @Test
    void aLeaderThatMissedAResetIsFencedAndLoadsAgain() {
        node.produce(0, 3, 1);
        ann.fetch(0);
        node.store.initialize(key(0), 1);

        assertThat(ann.acknowledge(0, 2, ACCEPT)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(ann.fetch()).isEqualTo("p0 1-2x1");
    }

    @Test
    void anIdleLeaderThatMissedAResetFindsOutWithinTenSeconds() {
        node.produce(0, 2, 1);
        ann.fetch(0);
        ann.acknowledge(0, 1, ACCEPT);
        node.store.initialize(key(0), 1);
        node.time.advance(10_000);

        ann.fetch();

        assertThat(ann.fetch()).isEqualTo("p0 1-1x1");
    }

    @Test
    void anIdleLeaderWritesNothing() {
        node.produce(0, 2, 1);
        ann.fetch(0);
        ann.acknowledge(0, 1, ACCEPT);
        node.store.writes.clear();
        node.time.advance(10_000);

        ann.fetch();
        bob.fetch(0);

        assertThat(node.store.writes).isEmpty();
    }

    @Test
    void aResetTakesEffectAtTheNextFetch() {
        node.produce(0, 2, 1);
        ann.fetch(0);
        ann.acknowledge(0, 1, ACCEPT);

        node.store.reset(key(0), 0);

        assertThat(ann.fetch()).isEqualTo("p0 0-1x1");
    }

    @Test
    void aLeaderChangeEndsWaitingFetchesAndUsesUpNoAttempt() {
        // Given
        node.produce(0, 2, 1);
        ann.fetch(0);
        ann.acknowledge(0, 0, ACCEPT);
        RecordedRequest waiting = bob.await();
        // When
        node.assign(0, 2);
        // Then
        assertThat(summary(waiting)).isEqualTo("p0 NOT_LEADER_OR_FOLLOWER");
        assertThat(ann.acknowledge(1, 1, ACCEPT)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        ann.connection.close();
        node.assign(0, 1);
        assertThat(bob.fetch()).isEqualTo("p0 1-1x1");
    }

    @Test
    void atALeaderChangeOnlyTheWriteInFlightCanStillConfirm() {
        // Given
        node.produce(0, 2, 1);
        ann.fetch(0);
        node.store.hold();
        RecordedRequest written = ann.send(ann.requests.acknowledge(0, 0, ACCEPT));
        RecordedRequest queued = ann.send(ann.requests.acknowledge(1, 1, ACCEPT));
        // When
        node.assign(0, 2);
        node.store.resume();
        // Then
        assertThat(errorOf(written)).isEqualTo(Errors.NONE);
        assertThat(errorOf(queued)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(node.store.startOffset(key(0))).isEqualTo(1);
    }

    @Test
    void aDeletedTopicEndsWaitingFetches() {
        RecordedRequest waiting = ann.await();

        node.apply(new Command.DeleteTopic(QueueNode.TOPIC_ID));
        node.onReplica(0, Partition::close);

        assertThat(summary(waiting)).isEqualTo("p0 UNKNOWN_TOPIC_ID");
        assertThat(node.partitions.loaded().join()).isEmpty();
    }

    @Test
    void aRejectedRecordIsFinishedOnlyAfterItsDeadLetter() {
        // Given
        node.configure(settings(100, true, Backoff.OFF, Delay.OFF, false));
        node.produce(0, 1, 1);
        ann.fetch(0);
        // When
        ann.acknowledge(0, 0, REJECT);
        ann.connection.close();
        node.time.advance(2 * QueueNode.IDLE_MS);
        // Then
        assertThat(node.deadLetters).containsExactly(new DeadLetterRange(0, 0, 1, DeadLetterRange.Cause.REJECTED));
        assertThat(node.store.startOffset(key(0))).isZero();
        node.deadLetterListener.onCopied(0, 0);
        assertThat(node.store.startOffset(key(0))).isEqualTo(1);
    }

    @Test
    void aNewLeaderLoadsOnlyTheSharePartitionsThatHaveStartedOnceTheCoordinatorResponds() {
        // Given
        node.store.initialize(key(1), -1);
        node.store.failure = Errors.COORDINATOR_NOT_AVAILABLE;
        List<String> loaded = new ArrayList<>();
        var resumption = new DeadLetterResumption(
                node.store,
                (group, id) -> CompletableFuture.completedFuture(loaded.add(group + " " + id.partition())),
                node.time.lane());

        // When
        for (int partition = 0; partition < 2; partition++)
            resumption.onLeading(
                    new TopicIdPartition(QueueNode.TOPIC_ID, partition, "jobs"), Set.of(QueueNode.GROUP, "other"));
        node.time.advance(5_000);
        node.store.failure = Errors.NONE;
        node.time.advance(5_000);

        // Then
        assertThat(loaded).containsExactly("workers 0");
    }

    @Test
    void anIdleSharePartitionIsUnloadedAndFreesItsMemory() {
        // Given
        node.produce(0, 2, 1);
        ann.fetch(0);
        ann.acknowledge(0, 0, ACCEPT);
        ann.connection.close();
        assertThat(node.memory.usedBytes()).isPositive();
        // When
        node.time.advance(QueueNode.IDLE_MS + 5_000);
        // Then
        assertThat(node.memory.usedBytes()).isZero();
        assertThat(bob.fetch(0)).isEqualTo("p0 1-1x2");
    }

    @Test
    void theStatusOfAnUnknownGroupFailsAndLeavesNothingBehind() {
        assertThat(node.partitions.status("nobody", FIRST)).isCompletedExceptionally();
        assertThat(node.memory.usedBytes()).isZero();
    }

    private PartitionStatus status() {
        return node.partitions.status(QueueNode.GROUP, FIRST).join();
    }
}
