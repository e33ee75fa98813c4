package io.chronik.queues.partition;

import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static io.chronik.queues.partition.DrivenPartition.MEMBER;
import static io.chronik.queues.partition.Tuning.LOCK_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.queues.partition.AcknowledgeResult.Applied;
import io.chronik.queues.partition.SharePartitionStatus.Stall;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredRange;
import io.chronik.queues.partition.stored.StoredState;
import org.junit.jupiter.api.Test;

class StateWritesTest {
    private final DrivenPartition queue = DrivenPartition.withDefaults();

    @Test
    void nothingIsDeliveredUntilTheInitialOffsetIsStored() {
        queue.store.startOffset = StoredState.NO_START_OFFSET;
        queue.log.appendBatches(3);
        queue.failOver();
        queue.log.appendBatches(2);

        assertThat(queue.fetch()).isEmpty();
        queue.flush();
        queue.failOver();
        assertThat(queue.fetch()).isEqualTo("3-4x1");
    }

    @Test
    void changesDuringAWriteMergeIntoTheNext() {
        queue.log.appendBatches(10);
        queue.fetch();
        AcknowledgeResult first = queue.send(MEMBER, Acknowledgement.of(2, 2, ACCEPT));
        StateWrite inFlight = queue.partition.nextWrite().orElseThrow();
        queue.send(MEMBER, Acknowledgement.of(4, 4, ACCEPT));
        AcknowledgeResult last =
                queue.send(MEMBER, Acknowledgement.of(5, 5, REJECT), Acknowledgement.of(6, 7, RELEASE));

        assertThat(queue.partition.nextWrite()).isEmpty();
        queue.partition.onWritten(queue.nowMs);
        StateWrite next = queue.partition.nextWrite().orElseThrow();

        assertThat(first).isEqualTo(new Applied(inFlight.sequence(), false));
        assertThat(last).isEqualTo(new Applied(next.sequence(), false));
        assertThat(next.ranges())
                .containsExactly(StoredRange.finished(4, 5), new StoredRange(6, 7, StoredRange.AVAILABLE, (short) 1));
        assertThat(next.extension().isNone()).isTrue();
    }

    @Test
    void aFailedWriteIsRepeatedWithWhatHappenedMeanwhile() {
        queue.log.appendBatches(3, 3, 3);
        queue.fetch(MEMBER, 9);
        queue.send(MEMBER, Acknowledgement.of(4, 5, ACCEPT));
        StateWrite lost = queue.partition.nextWrite().orElseThrow();
        queue.sleep(LOCK_MS);
        queue.moveLogStart(2);

        queue.partition.onWriteFailed();
        queue.flush();

        queue.failOver();
        assertThat(queue.fetch()).isEqualTo("2-3x2 6-8x2");
        queue.store.apply(lost);
        queue.failOver();
        assertThat(queue.fetch()).isEqualTo("2-3x2 6-8x2");
    }

    @Test
    void theWriteOfTheStartOffsetIsAStallOnlyOnceItHasFailed() {
        var starting = SharePartition.load(
                StoredState.startingAt(StoredState.NO_START_OFFSET), 0, QueueSettings.DEFAULTS, 7, 0);
        assertThat(starting.nextWrite()).isPresent();
        assertThat(starting.status(5, 0).stall()).isEqualTo(Stall.NONE);

        starting.onWriteFailed();

        assertThat(starting.status(5, 0).stall()).isEqualTo(Stall.STATE_WRITES);
    }

    @Test
    void noNewRecordsAreDeliveredWhileWritesFail() {
        queue.log.appendBatches(2, 2);
        queue.fetch(MEMBER, 2);
        queue.send(MEMBER, Acknowledgement.of(0, 1, ACCEPT));
        assertThat(queue.partition.nextWrite()).isPresent();

        queue.partition.onWriteFailed();

        assertThat(queue.fetch()).isEmpty();
        assertThat(queue.status().stall()).isEqualTo(Stall.STATE_WRITES);
        assertThat(queue.partition.isDurable()).isFalse();
        queue.flush();
        assertThat(queue.fetch()).isEqualTo("2-3x1");
    }

    @Test
    void aFailoverRedeliversWhatWasOnlyAcquiredWithoutUsingAnAttempt() {
        queue.log.appendBatches(6);
        queue.fetch();
        queue.release(0, 0);
        queue.accept(3, 3);
        queue.fetch();

        queue.failOver();

        assertThat(queue.fetch()).isEqualTo("0x2 1-2x1 4-5x1");
    }
}
