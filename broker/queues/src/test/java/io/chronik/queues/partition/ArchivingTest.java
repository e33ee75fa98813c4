package io.chronik.queues.partition;

import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static io.chronik.queues.partition.DrivenPartition.MEMBER;
import static io.chronik.queues.partition.Tuning.LOCK_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.queues.partition.DeadLetterRange.Cause;
import io.chronik.queues.partition.SharePartitionStatus.Stall;
import io.chronik.queues.partition.scan.LogRead;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.LetterState;
import io.chronik.queues.partition.stored.StoredLetter;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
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
    void aRedrivenJobThatIsForgottenLeavesTheDeadLetterOfItsNeighbour() {
        // Given the adjacent jobs 7 and 8, from two dead-letter partitions
        LetterId forgotten = new LetterId(Uuid.ONE_UUID, 0, 0);
        RedrivenJobs jobs = queue.partition.redriven();
        jobs.add(new StoredLetter(forgotten, LetterState.RETURNED), 7, queue.nowMs);
        jobs.add(new StoredLetter(new LetterId(Uuid.ONE_UUID, 1, 0), LetterState.RETURNED), 8, queue.nowMs);
        Acquisition acquisition = Acquisition.ofRedriven(MEMBER, 2);
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]))
                .buffer();
        for (long at; (at = queue.partition.nextReadOffset(acquisition, queue.nowMs)) != -1; ) {
            var read = new LogRead.Batch(at, at, 0, batch.remaining(), true, batch, 0);
            queue.partition.acquire(acquisition, new LogRead(at, at + 1, List.of(read)), queue.nowMs);
        }
        queue.accept(0, 1);
        queue.configure(tuning -> tuning.deliveryCountLimit = 1);
        queue.sleep(LOCK_MS);

        // When
        jobs.forget(forgotten, true, queue.nowMs);
        queue.flush();
        assertThat(queue.partition.nextLedgerWrite()).isPresent();
        queue.partition.onLedgerWriteEnded(true, queue.nowMs);

        // Then
        assertThat(queue.partition.takeDeadLetters())
                .extracting(DeadLetterRange::firstOffset)
                .containsExactly(RedrivenJobs.BASE + 8);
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
