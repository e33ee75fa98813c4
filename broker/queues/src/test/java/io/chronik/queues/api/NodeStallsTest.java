package io.chronik.queues.api;

import static io.chronik.queues.api.QueueNode.errorOf;
import static io.chronik.queues.api.QueueNode.summary;
import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.share.QueueStatus.Stall;
import io.chronik.net.RecordedRequest;
import io.chronik.queues.runtime.PartitionId;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/// A job is charged only for its worker's failures.
class NodeStallsTest extends OnQueueNode {
    @Test
    void aLockOutlastsAPauseOfTheNode() {
        node.produce(0, 1, 1);
        ann.fetch(0);
        bob.await();
        node.time.advance(LOCK_MS - 5_000);

        node.time.pause(10_000);
        node.time.settle();

        assertThat(ann.acknowledge(0, 0, ACCEPT)).isEqualTo(Errors.NONE);
    }

    @Test
    void theLockOfAHungWorkerStillExpiresAfterAPause() {
        node.produce(0, 1, 1);
        ann.fetch(0);
        node.time.advance(LOCK_MS - 5_000);
        node.time.pause(10_000);

        node.time.advance(6_000);

        assertThat(bob.fetch(0)).isEqualTo("p0 0-0x2");
    }

    @Test
    void theLockOfAHungWorkerExpiresOnANodeWhoseTimersAreAlwaysLate() {
        node.produce(0, 1, 1);
        ann.fetch(0);

        for (long elapsedMs = 0; elapsedMs < 2 * LOCK_MS; elapsedMs += 1_200) {
            node.time.pause(1_200);
            node.time.settle();
        }

        assertThat(bob.fetch(0)).isEqualTo("p0 0-0x2");
    }

    @Test
    void aLockOutlastsEachOfManyPausesThatBeginJustBeforeItsEnd() {
        ann.fetch(0);
        for (int offset = 0; offset < 10; offset++) {
            node.produce(0, 1, 1);
            ann.fetch();
            node.time.advance(LOCK_MS - 500);

            node.time.pause(10_000);
            node.time.settle();

            assertThat(ann.acknowledge(offset, offset, ACCEPT)).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void onlyTheMemberThatWaitsForTheCoordinatorKeepsItsLocksInAllPartitions() {
        // Given
        ann.fetch(0, 1);
        node.produce(0, 1, 1);
        node.produce(1, 1, 1);
        assertThat(ann.fetch()).isEqualTo("p0 0-0x1; p1 0-0x1");
        node.produce(1, 1, 1);
        assertThat(bob.fetch(1)).isEqualTo("p1 1-1x1");

        // When
        node.store.hold();
        ann.send(ann.requests.acknowledge(0, 0, ACCEPT));
        node.time.advance(2 * LOCK_MS);
        node.store.resume();

        // Then
        assertThat(bob.fetch()).isEqualTo("p1 1-1x2");
    }

    @Test
    void aLedgerThatFailsHoldsUpOnlyTheAcknowledgementsOfRedrivenJobs() {
        // Given
        node.redrive(7);
        assertThat(summary(ann.await())).isEqualTo("p0 7-7x1");
        node.produce(0, 1, 1);
        assertThat(bob.fetch(0)).isEqualTo("p0 0-0x1");
        node.isLedgerDown = true;

        // When
        RecordedRequest redriven = ann.send(ann.requests.acknowledge(7, 7, ACCEPT));
        RecordedRequest own = bob.send(bob.requests.acknowledge(0, 0, ACCEPT));

        // Then
        assertThat(errorOf(own)).isEqualTo(Errors.NONE);
        assertThat(redriven.waits()).isTrue();
        node.time.advance(12_000);
        assertThat(errorOf(redriven)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(obstacle()).contains("redrive");
        node.produce(0, 1, 1);
        assertThat(bob.fetch()).isEqualTo("p0 1-1x1");
        node.isLedgerDown = false;
        node.time.advance(3_000);
        assertThat(obstacle()).isEmpty();
    }

    @Test
    void aQuotaIsNamedWhileRecordsWaitForIt() {
        ann.fetch(0);
        ann.throttledUntilMs = node.time.nowMs() + 5_000;
        ann.await();
        assertThat(obstacle()).isEmpty();

        node.produce(0, 1, 1);

        assertThat(obstacle()).contains("quota");
        node.time.advance(5_000);
        node.produce(0, 1, 1);
        assertThat(obstacle()).isEmpty();
    }

    private Optional<String> obstacle() {
        return node.partitions
                .status(QueueNode.GROUP, new PartitionId(QueueNode.TOPIC_ID, 0))
                .join()
                .obstacle()
                .map(Stall::reason);
    }
}
