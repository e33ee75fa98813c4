package io.chronik.queues.partition;

import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static io.chronik.queues.partition.DrivenPartition.MEMBER;
import static io.chronik.queues.partition.Tuning.LOCK_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.queues.partition.DeadLetterRange.Cause;
import io.chronik.queues.partition.QueueStatus.Stall;
import org.junit.jupiter.api.Test;

class ArchivingTest {
    private final DrivenPartition queue = new DrivenPartition(tuning -> {
        tuning.deadLetters = true;
        tuning.deliveryCountLimit = 2;
        tuning.maxRecordLocks = 2;
    });

    ArchivingTest() {
        queue.log.appendBatches(2, 2);
        queue.fetch();
    }

    @Test
    void aDeadLetterIsWrittenOnlyAfterTheRejectionIsStored() {
        queue.send(MEMBER, Acknowledgement.of(0, 1, REJECT));

        assertThat(queue.partition.takeDeadLetters()).isEmpty();
        queue.flush();
        assertThat(queue.partition.takeDeadLetters()).containsExactly(new DeadLetterRange(0, 1, 1, Cause.REJECTED));
        assertThat(queue.partition.takeDeadLetters()).isEmpty();
    }

    @Test
    void recordsFillTheWindowUntilTheirDeadLettersAreDurable() {
        queue.acknowledge(0, 1, REJECT);

        assertThat(queue.fetch()).isEmpty();
        assertThat(queue.status().stall()).isEqualTo(Stall.DEAD_LETTERS);
        queue.partition.onDeadLettered(0, 1, queue.nowMs);
        queue.flush();
        queue.failOver();
        assertThat(queue.fetch()).isEqualTo("2-3x1");
        assertThat(queue.status().records().dead()).isEqualTo(2);
    }

    @Test
    void aNewLeaderResumesTheDeadLettersEvenBelowTheLogStart() {
        queue.release(0, 1);
        queue.fetch();
        queue.sleep(LOCK_MS);
        queue.moveLogStart(3);
        queue.flush();

        queue.failOver();

        assertThat(queue.partition.takeDeadLetters())
                .containsExactly(new DeadLetterRange(0, 1, 2, Cause.DELIVERY_LIMIT));
    }

    @Test
    void removingTheDeadLetterTopicMakesTheRecordsAvailableAgain() {
        queue.acknowledge(0, 1, REJECT);

        queue.configure(tuning -> tuning.deadLetters = false);

        assertThat(queue.partition.takeDeadLetters()).isEmpty();
        assertThat(queue.fetch()).isEqualTo("0-1x2");
    }
}
