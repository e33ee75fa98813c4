package io.chronik.queues.partition;

import static io.chronik.queues.partition.MemoryLog.START_MS;
import static io.chronik.queues.partition.Tuning.LOCK_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Backoff;
import io.chronik.queues.partition.SharePartitionStatus.Stall;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RetryBackoffTest {
    private final DrivenPartition queue = new DrivenPartition(tuning -> {
        tuning.backoff = new Backoff(1_000, 3_000);
        tuning.maxRecordLocks = 2;
    });

    @Test
    void theWaitDoublesUpToTheCap() {
        queue.log.appendBatches(1);
        queue.fetch();
        List<Long> waitsMs = new ArrayList<>();
        for (int attempt = 2; attempt <= 4; attempt++) {
            queue.release(0, 0);
            waitsMs.add(queue.partition.nextDeadlineMs() - queue.nowMs);
            queue.sleep(waitsMs.getLast() - 1);
            assertThat(queue.fetch()).isEmpty();
            queue.sleep(1);
            assertThat(queue.fetch()).isEqualTo("0x" + attempt);
        }

        assertThat(waitsMs.get(0)).isBetween(1_000L, 1_200L);
        assertThat(waitsMs.get(1)).isBetween(2_000L, 2_400L);
        assertThat(waitsMs.get(2)).isEqualTo(3_000L);
    }

    @Test
    void jitterSpreadsRecordsAndNeverOverflows() {
        Tuning tuning = new Tuning();
        tuning.backoff = new Backoff(1_000, Long.MAX_VALUE);
        QueueSettings settings = tuning.settings();

        assertThat(LongStream.range(0, 1_000)
                        .map(seed -> settings.backoffMs(1, seed))
                        .distinct()
                        .count())
                .isGreaterThan(150);
        assertThat(START_MS + settings.backoffMs(1_000, 1)).isGreaterThan(START_MS);
    }

    @Test
    void aFailoverNeitherShortensNorRestartsTheWait() {
        queue.log.appendBatches(1);
        queue.fetch();
        queue.sleep(LOCK_MS);
        queue.flush();
        long endMs = queue.partition.nextDeadlineMs();
        queue.sleep(900);

        queue.failOver();

        assertThat(queue.fetch()).isEmpty();
        assertThat(queue.partition.nextDeadlineMs()).isEqualTo(endMs);
    }

    @Test
    void anOutageFillsTheWindowInsteadOfDrainingTheTopic() {
        queue.log.appendBatches(2, 2);
        queue.fetch();

        queue.release(0, 1);

        assertThat(queue.fetch()).isEmpty();
        assertThat(queue.status().stall()).isEqualTo(Stall.BACKING_OFF);
    }

    @Test
    void turningItOffEndsTheWaits() {
        queue.log.appendBatches(2);
        queue.fetch();
        queue.release(0, 1);

        queue.configure(tuning -> tuning.backoff = Backoff.OFF);

        assertThat(queue.fetch()).isEqualTo("0-1x2");
    }
}
