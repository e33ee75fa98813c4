package io.chronik.queues.api;

import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static org.assertj.core.api.Assertions.assertThat;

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
}
