package io.chronik.queues.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.queues.partition.Totals.Outcome;
import org.junit.jupiter.api.Test;

/// Due times that are unusual, or that outlive the settings under which they were accepted.
class NeverEarlyTest {
    private static final long DUE_MS = MemoryLog.START_MS + 60_000;

    private final DrivenPartition queue = new DrivenPartition(tuning -> tuning.asOnNodes = true);

    @Test
    void aJobBehindItsKeyKeepsItsTimeWhenRetentionIsLowered() {
        queue.configure(tuning -> tuning.keyOrder = true);
        queue.log.append(MemoryLog.keyed("k"), MemoryLog.record("k", DUE_MS));
        queue.fetch();

        queue.configure(tuning -> tuning.retentionMs = 1_000);
        queue.accept(0, 0);

        assertDeliveredOnlyWhenDue("1x1");
    }

    @Test
    void secondsAndCommonNotationsWaitAlsoAfterAFailover() {
        queue.log.append(
                MemoryLog.record(null, DUE_MS / 1_000),
                MemoryLog.record(null, "2027-01-15 08:01:00+0000"),
                MemoryLog.plain());
        assertThat(queue.consumeAll()).isOne();
        assertThat(queue.status().totals().of(Outcome.INVALID_DUE_TIME)).isOne();

        queue.failOver();
        queue.restore();

        assertDeliveredOnlyWhenDue("0-1x1");
    }

    @Test
    void aScheduleFromBeforeTheUpgradeFindsOnlyItsOwnJobs() {
        queue.configure(tuning -> {
            tuning.asOnNodes = false;
            tuning.delay = true;
        });
        queue.log.append(
                MemoryLog.dueIn(60_000), MemoryLog.record(null, "2027-01-15 08:01:00+0000"), MemoryLog.dueIn(60_000));
        assertThat(queue.consumeAll()).isOne();

        queue.tuning.asOnNodes = true;
        queue.failOver();
        queue.restore();

        assertDeliveredOnlyWhenDue("0x1 2x1");
    }

    @Test
    void aJobBeyondRetentionWaitsAndIsReported() {
        queue.configure(tuning -> tuning.retentionMs = 1_000);
        queue.log.append(MemoryLog.record(null, DUE_MS));

        assertThat(queue.fetch()).isEmpty();
        assertThat(queue.status().totals().of(Outcome.INVALID_DUE_TIME)).isOne();
        assertDeliveredOnlyWhenDue("0x1");
    }

    @Test
    void withADeadLetterTopicSecondsMakeADeadLetter() {
        queue.configure(tuning -> tuning.deadLetters = true);
        queue.log.append(MemoryLog.record(null, DUE_MS / 1_000));

        assertThat(queue.fetch()).isEmpty();
        assertThat(queue.status().records().deadLettering()).isOne();
    }

    @Test
    void aDelayedJobThatCompactionHasRemovedFreesItsKey() {
        queue.configure(tuning -> tuning.keyOrder = true);
        queue.log.append(MemoryLog.record("k", DUE_MS));
        queue.log.append(MemoryLog.record("other", DUE_MS), MemoryLog.keyed("k"));
        assertThat(queue.consumeAll()).isZero();

        queue.log.compact(0);
        queue.partition.onCompacted(3);

        assertThat(queue.consume() + queue.consume()).isOne();
        assertDeliveredOnlyWhenDue("1x1");
    }

    private void assertDeliveredOnlyWhenDue(String offsets) {
        queue.sleep(DUE_MS - queue.nowMs - 1);
        assertThat(queue.fetch()).isEmpty();
        queue.sleep(1);
        assertThat(queue.fetch()).isEqualTo(offsets);
    }
}
