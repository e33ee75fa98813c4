package io.chronik.queues.partition;

import static io.chronik.queues.partition.MemoryLog.START_MS;
import static io.chronik.queues.partition.MemoryLog.dueIn;
import static io.chronik.queues.partition.MemoryLog.plain;
import static io.chronik.queues.partition.MemoryLog.record;
import static io.chronik.queues.partition.Tuning.RETENTION_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.share.QueueCounts;
import io.chronik.base.Backoff;
import io.chronik.queues.partition.DeadLetterRange.Cause;
import io.chronik.queues.partition.QueueSettings.Limits;
import io.chronik.queues.partition.SharePartitionStatus.Stall;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DelayedDeliveryTest {
    private final DrivenPartition queue = new DrivenPartition(tuning -> tuning.delay = true);

    @Test
    void recordsAreDeliveredWhenDueWhileOthersGoOn() {
        queue.log.append(dueIn(200), plain(), dueIn(100), dueIn(-5));

        assertThat(queue.fetch()).isEqualTo("1x1 3x1");
        assertThat(queue.partition.nextDeadlineMs()).isEqualTo(START_MS + 100);
        queue.sleep(99);
        assertThat(queue.fetch()).isEmpty();
        queue.sleep(1);
        assertThat(queue.fetch()).isEqualTo("2x1");
        assertThat(queue.status().records().delayed()).isEqualTo(1);
        assertThat(queue.status().oldestDueOffset()).isEqualTo(1);
    }

    @Test
    void dueRecordsWithoutRoomInTheWindowCountAsWaitingAndNameTheStall() {
        queue.configure(tuning -> {
            tuning.maxRecordLocks = 2;
            tuning.backoff = new Backoff(60_000, 60_000);
        });
        queue.log.append(dueIn(100), dueIn(100), dueIn(100), dueIn(100), dueIn(100), dueIn(900));
        queue.consumeAll();

        queue.sleep(100);
        assertThat(queue.status().records().waiting()).isEqualTo(5);
        assertThat(queue.status().records().delayed()).isEqualTo(1);

        assertThat(queue.fetch()).isEqualTo("0-1x1");
        queue.release(0, 1);
        assertThat(queue.status().stall()).isEqualTo(SharePartitionStatus.Stall.BACKING_OFF);
    }

    @Test
    void unreadRecordsThatCannotBeReadDoNotHoldBackLocalOnesAndAreNotEarlyLater() {
        queue.log.append(dueIn(900));
        queue.consumeAll();
        queue.log.append(dueIn(100), plain());
        queue.log.append(plain(), dueIn(900));

        queue.setReadableOffset(3);
        assertThat(queue.fetch()).isEqualTo("3x1");
        queue.accept(3, 3);

        queue.setReadableOffset(0);
        queue.failOver();
        queue.restore();
        assertThat(queue.consumeAll()).isEqualTo(1);
        queue.sleep(900);
        assertThat(queue.consumeAll()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dueRecordsThatCannotBeReadDoNotHoldBackLocalOnes(boolean failsOver) {
        // Given
        queue.configure(tuning -> tuning.maxRecordLocks = 2);
        for (int i = 0; i < 6; i++) queue.log.append(dueIn(100));
        queue.log.append(dueIn(200), plain());
        queue.consumeAll();
        queue.sleep(100);

        // When
        queue.setReadableOffset(6);
        if (failsOver) queue.failOver();
        queue.restore();
        queue.log.append(dueIn(300));
        queue.consumeAll();
        queue.sleep(200);

        // Then
        assertThat(queue.fetch()).isEqualTo("6x1 8x1");
        queue.accept(6, 6);
        queue.accept(8, 8);
        queue.setReadableOffset(0);
        queue.failOver();
        queue.restore();
        assertThat(queue.consumeAll()).isEqualTo(6);
    }

    @Test
    void aNewLeaderDeliversOrdinaryRecordsBeforeItHasRestoredTheDelayedOnes() {
        queue.log.append(dueIn(100), dueIn(100), dueIn(100), dueIn(500), plain());
        queue.consumeAll();
        queue.sleep(100);
        queue.fetch();
        queue.accept(1, 1);
        queue.log.append(plain());

        queue.failOver();

        assertThat(queue.fetch()).isEqualTo("0x1 2x1 5x1");
        assertThat(queue.status().records().delayed()).isEqualTo(1);
        queue.restore();
        assertThat(queue.fetch()).isEmpty();
        queue.sleep(400);
        assertThat(queue.fetch()).isEqualTo("3x1");
    }

    @Test
    void recordsWithOneDueTimeArriveOnceThroughAFailoverAfterEachWindow() {
        queue.configure(tuning -> tuning.maxRecordLocks = 7);
        for (int i = 0; i < 100; i++) queue.log.append(dueIn(900), dueIn(100));
        queue.consumeAll();
        queue.sleep(100);
        long delivered = 0;

        for (int round = 0; round < 20; round++) {
            delivered += queue.consume();
            queue.failOver();
            queue.restore();
        }

        assertThat(delivered).isEqualTo(100);
        assertThat(queue.status().records().delayed()).isEqualTo(100);
    }

    @Test
    void restoringReadsOnlyWhereRecordsAreDelayed() {
        queue.log.append(dueIn(100));
        for (int i = 0; i < 1_000; i++) queue.log.append(plain());
        queue.log.append(dueIn(100), plain());
        queue.consumeAll();
        queue.failOver();
        queue.log.batchesPerRead = 1;
        queue.log.batchesRead = 0;

        queue.restore();

        assertThat(queue.log.batchesRead).isEqualTo(2);
    }

    @Test
    void withoutADeadLetterTopicAnInvalidDueTimeIsReportedAndTheRecordDelivered() {
        queue.log.append(record(null, "tomorrow"), dueIn(RETENTION_MS + 1), dueIn(RETENTION_MS));

        assertThat(queue.fetch()).isEqualTo("0-1x1");
        assertThat(queue.status().totals())
                .returns(2L, totals -> totals.of(Totals.Outcome.INVALID_DUE_TIME))
                .returns(1L, Totals::lastInvalidDueOffset);
    }

    @Test
    void anInvalidDueTimeMakesADeadLetter() {
        queue.configure(tuning -> tuning.deadLetters = true);
        queue.log.append(record(null, "tomorrow"), plain());

        assertThat(queue.fetch()).isEqualTo("1x1");
        queue.flush();
        queue.failOver();
        assertThat(queue.partition.takeDeadLetters())
                .containsExactly(new DeadLetterRange(0, 0, 0, Cause.INVALID_DUE_TIME));
    }

    @Test
    void delayedRecordsKeepTheirDueTimeWhenTheHeaderAndRetentionChange() {
        queue.log.append(dueIn(5_000), plain());
        queue.consumeAll();
        queue.configure(tuning -> {
            tuning.header = "other";
            tuning.retentionMs = 10;
        });
        queue.log.append(dueIn(5_000));
        assertThat(queue.consumeAll()).isEqualTo(1);

        queue.failOver();
        queue.restore();

        assertThat(queue.fetch()).isEmpty();
        queue.sleep(5_000);
        assertThat(queue.fetch()).isEqualTo("0x1");
    }

    @Test
    void turningDelaysOffDeliversAtOnceAndTurningThemOnAgainDelaysAgain() {
        queue.log.append(dueIn(9_000));
        queue.consumeAll();

        queue.configure(tuning -> tuning.delay = false);
        assertThat(queue.consumeAll()).isEqualTo(1);
        queue.configure(tuning -> tuning.delay = true);
        queue.log.append(dueIn(5_000));

        assertThat(queue.fetch()).isEmpty();
        assertThat(queue.partition.nextDeadlineMs()).isEqualTo(START_MS + 5_000);
    }

    @Test
    void aClockThatWentBackDeliversNothingEarly() {
        queue.sleep(1_000);
        queue.log.append(plain());
        queue.consumeAll();
        queue.nowMs -= 1_000;
        queue.log.append(dueIn(500));

        assertThat(queue.fetch()).isEmpty();
        queue.sleep(500);
        assertThat(queue.fetch()).isEqualTo("1x1");
    }

    @Test
    void aClockThatWasADayAheadCausesNoStallOnceItIsCorrected() {
        queue.configure(tuning -> tuning.limits = new Limits(100, 1, true));
        queue.sleep(86_400_000);
        queue.log.append(plain());
        queue.consumeAll();
        queue.nowMs = START_MS;
        queue.log.append(dueIn(500));
        queue.log.append(plain());

        assertThat(queue.fetch()).isEqualTo("2x1");
    }

    @Test
    void atTheLimitThePartitionStallsVisiblyUntilRecordsAreDue() {
        queue.configure(tuning -> tuning.limits = new Limits(2, 10, true));
        queue.log.append(dueIn(100), dueIn(200), plain(), dueIn(200), plain());

        assertThat(queue.fetch()).isEqualTo("2x1");
        assertThat(queue.status().stall()).isEqualTo(Stall.PARKED_LIMIT);
        queue.sleep(100);
        assertThat(queue.fetch()).isEqualTo("0x1 4x1");
    }

    @Test
    void withoutMemoryNoMoreRecordsAreParked() {
        queue.partition.setMemoryAvailable(false);
        queue.log.append(plain(), dueIn(100), plain());

        assertThat(queue.fetch()).isEqualTo("0x1");
        assertThat(queue.status().stall()).isEqualTo(Stall.PARKED_LIMIT);
        queue.partition.setMemoryAvailable(true);
        assertThat(queue.fetch()).isEqualTo("2x1");
    }

    @Test
    void aRecordThatCouldNotBeParkedIsDeliveredWhenItIsDue() {
        queue.partition.setMemoryAvailable(false);
        queue.log.append(dueIn(100), plain());
        assertThat(queue.fetch()).isEmpty();

        queue.sleep(100);

        assertThat(queue.fetch()).isEqualTo("0-1x1");
    }

    @Test
    void aScanCountsDelayedRecordsWithoutAConsumer() {
        queue.log.append(plain(), dueIn(100), dueIn(100));

        queue.partition.scan(queue.log.read(queue.partition.scanOffset(queue.nowMs)), queue.nowMs);

        assertThat(queue.status().records()).returns(2L, QueueCounts::delayed).returns(1L, QueueCounts::waiting);
    }
}
