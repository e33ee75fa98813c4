package io.chronik.queues.partition;

import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static io.chronik.queues.partition.DrivenPartition.text;
import static io.chronik.queues.partition.MemoryLog.START_MS;
import static io.chronik.queues.partition.MemoryLog.plain;
import static io.chronik.queues.partition.Tuning.LOCK_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.share.QueueStatus.Hold;
import io.chronik.queues.partition.AcknowledgeResult.Applied;
import io.chronik.queues.partition.SharePartitionStatus.Stall;
import io.chronik.queues.partition.Totals.Outcome;
import io.chronik.queues.partition.scan.LogRead;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcquisitionTest {
    private final DrivenPartition queue = DrivenPartition.withDefaults();

    @Test
    void batchOptimizedAcquiresToTheEndOfTheLastBatch() {
        queue.log.appendBatches(10, 10, 10);

        assertThat(queue.fetch("a", 15)).isEqualTo("0-19x1");
        assertThat(queue.fetch("b", 15)).isEqualTo("20-29x1");
        assertThat(queue.fetch("c", 15)).isEmpty();
    }

    @Test
    void aHugeBatchIsAcquiredInParts() {
        queue.log.appendBatches(30_000);

        assertThat(queue.fetch()).isEqualTo("0-10499x1");
        assertThat(queue.fetch()).isEmpty();
    }

    @Test
    void recordLimitAcquiresNoMoreThanAskedAndSendsWholeBatches() {
        queue.log.appendBatches(10, 10, 10);
        Acquisition first = new Acquisition("a", 15, 5, true);

        List<LogRead.Batch> sent = queue.partition.acquire(first, queue.log.read(0), queue.nowMs);

        assertThat(text(first.ranges())).isEqualTo("0-14x1");
        assertThat(sent).extracting(LogRead.Batch::baseOffset).containsExactly(0L, 10L);
        assertThat(text(queue.fetch(new Acquisition("b", 3, 5, true)))).isEqualTo("15-17x1");
    }

    @Test
    void rangesEndWithTheBatchThatReachesTheBatchSize() {
        queue.log.appendBatches(4, 4, 4, 4, 4);

        assertThat(text(queue.fetch(new Acquisition("a", 100, 6, false)))).isEqualTo("0-7x1 8-15x1 16-19x1");
    }

    @Test
    void oneFetchCollectsScatteredRecordsAndSkipsTheBatchesBetween() {
        queue.log.appendBatches(2, 2, 2, 2);
        queue.fetch();
        queue.release(6, 6);
        queue.release(1, 1);
        queue.log.appendBatches(2);
        Acquisition acquisition = new Acquisition("b", 10, 10, false);

        List<LogRead.Batch> sent = queue.partition.acquire(acquisition, queue.log.read(1), queue.nowMs);

        assertThat(text(acquisition.ranges())).isEqualTo("1x2 6x2 8-9x1");
        assertThat(sent).extracting(LogRead.Batch::baseOffset).containsExactly(0L, 6L, 8L);
    }

    @Test
    void aReadThatAnotherFetchHasUsedAcquiresNothingTwice() {
        queue.log.appendBatches(5);
        LogRead stale = queue.log.read(0);
        queue.fetch();

        assertThat(queue.partition.acquire(new Acquisition("b", 10, 10, false), stale, queue.nowMs))
                .isEmpty();
    }

    @Test
    void redeliveriesShrinkFromHalfTheLimitAndTheLastAttemptGoesAlone() {
        queue.log.appendBatches(16);
        for (int attempt = 1; attempt <= 3; attempt++) {
            assertThat(queue.fetch()).isEqualTo("0-15x" + attempt);
            queue.release(0, 15);
        }
        queue.log.appendBatches(4);

        assertThat(queue.fetch()).isEqualTo("0-7x4");
        queue.release(0, 7);
        assertThat(queue.fetch()).isEqualTo("0x5");
        assertThat(queue.fetch()).isEqualTo("1x5");
    }

    @Test
    void markersAbortedRecordsAndCompactedBatchesAreFinishedWithoutADelivery() {
        queue.log.appendTransaction(true, plain(), plain());
        queue.log.appendTransaction(false, plain(), plain());
        queue.log.appendBatches(2, 2, 2);
        queue.log.compact(7);
        queue.log.compact(11);

        assertThat(queue.fetch()).isEqualTo("0-1x1 8-9x1");
        queue.accept(0, 1);
        queue.accept(8, 9);
        assertThat(queue.store.startOffset).isEqualTo(12);
    }

    @Test
    void aReleasedRecordThatCompactionRemovesIsFinished() {
        queue.log.appendBatches(2, 2);
        queue.fetch();
        queue.release(0, 3);
        queue.log.compact(1);

        assertThat(queue.fetch()).isEqualTo("2-3x2");
        assertThat(queue.partition.startOffset()).isEqualTo(2);
    }

    @Test
    void theLogStartFinishesTheRecordsThatItPasses() {
        queue.log.appendBatches(4, 4);
        queue.fetch("a", 4);

        queue.moveLogStart(6);

        assertThat(queue.send("a", Acknowledgement.of(0, 3, RELEASE))).isEqualTo(new Applied(0, false));
        assertThat(queue.fetch()).isEqualTo("6-7x1");
        assertThat(queue.status().totals().of(Outcome.REMOVED_BY_RETENTION)).isEqualTo(6);
    }

    @Test
    void aStuckRecordDoesNotStallAWindowOfRecords() {
        queue.configure(tuning -> tuning.maxRecordLocks = 10);
        queue.log.appendBatches(1, 9, 9, 9, 9);
        queue.fetch("stuck", 1);

        assertThat(queue.consumeAll()).isEqualTo(36);
        assertThat(queue.status().holds()).containsExactly(new Hold(0, 0, "stuck", 1, START_MS + LOCK_MS));
        assertThat(queue.status().records().unfinished()).isEqualTo(1);
        assertThat(queue.store.deliveryCompleteCount).isEqualTo(36);
    }

    @Test
    void aStuckRecordStallsAWindowOfOffsetsAsInKafka() {
        queue.configure(tuning -> {
            tuning.maxRecordLocks = 10;
            tuning.window = QueueSettings.Window.OFFSETS;
        });
        queue.log.appendBatches(1, 9, 9);
        queue.fetch("stuck", 1);

        assertThat(queue.consumeAll()).isEqualTo(9);
        assertThat(queue.status().stall()).isEqualTo(Stall.WINDOW_FULL);
        assertThat(queue.partition.canAcquire(queue.log.endOffset, queue.nowMs)).isFalse();
    }

    @Test
    void aStrictFetchGetsNoOffsetThatCompactionHasRemoved() {
        DrivenPartition compacted = DrivenPartition.withDefaults();
        compacted.flush();
        compacted.log.appendCompacted(50);

        assertThat(DrivenPartition.text(compacted.fetch(new Acquisition("a", 1, 1, true))))
                .isEqualTo("49x1");
    }

    @Test
    void recordsThatCannotBeReadLeaveTheirRoomToNewOnes() {
        DrivenPartition full = new DrivenPartition(tuning -> tuning.maxRecordLocks = 2);
        full.flush();
        full.log.appendBatches(2);
        full.fetch();
        full.release(0, 1);
        full.log.appendBatches(1);
        Acquisition acquisition = new Acquisition("a", 9, 9, true);

        full.partition.setReadableOffset(2, full.nowMs);
        acquisition.skipTo(2);

        assertThat(DrivenPartition.text(full.fetch(acquisition))).isEqualTo("2x1");
    }
}
