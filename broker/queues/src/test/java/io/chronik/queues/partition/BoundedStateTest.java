package io.chronik.queues.partition;

import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static io.chronik.queues.partition.MemoryLog.START_MS;
import static io.chronik.queues.partition.MemoryLog.dueIn;
import static io.chronik.queues.partition.MemoryLog.keyed;
import static io.chronik.queues.partition.MemoryLog.plain;
import static io.chronik.queues.partition.MemoryLog.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.queues.partition.QueueSettings.Limits;
import io.chronik.queues.partition.SharePartitionStatus.Stall;
import io.chronik.queues.partition.stored.StoredRange;
import java.util.Random;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The stored state and the heap must not grow with the records that pass a waiting one.
class BoundedStateTest {
    private static final int BATCH = 1_000;

    @Test
    void recordsBehindAStuckOneAreOneStoredRange() {
        DrivenPartition queue = DrivenPartition.withDefaults();
        queue.log.appendBatches(1);
        queue.fetch("stuck", 1);
        for (int i = 0; i < 1_000; i++) {
            queue.log.appendBatches(10);
            queue.fetch();
            queue.release(10L * i + 1, 10L * i + 3);
            queue.acknowledge(10L * i + 4, 10L * i + 10, i % 2 == 0 ? ACCEPT : REJECT);
            queue.consume();
        }

        assertThat(queue.store.state().ranges()).containsExactly(StoredRange.finished(1, 10_000));
        assertThat(queue.store.extension.isNone()).isTrue();
        assertThat(queue.partition.heapBytes()).isLessThan(1_000);
    }

    @Test
    @Tag("slow")
    void aMillionDelayedRecordsAmongOrdinaryOnesStaySmallAndSurviveAFailover() {
        DrivenPartition queue = new DrivenPartition(tuning -> tuning.delay = true);
        Random random = new Random(1);
        SimpleRecord[] records = new SimpleRecord[BATCH + BATCH / 10];
        for (int i = 0; i < records.length; i++)
            records[i] = i % 11 == 5 ? plain() : dueIn(1 + random.nextInt(100_000));
        records[0] = dueIn(1);
        for (int i = 0; i < 1_000; i++) queue.log.append(records);

        assertThat(queue.consumeAll()).isEqualTo(100_000);
        assertThat(queue.store.sizeBytes()).isLessThan(1_000);
        assertThat(queue.partition.heapBytes()).isBetween(16_000_000L, 24_000_000L);

        queue.failOver();
        queue.restore();
        queue.sleep(1);
        assertThat(queue.consumeAll()).isEqualTo(1_000);
        assertThat(queue.status().records().delayed()).isEqualTo(999_000);
    }

    @Test
    @Tag("slow")
    void theMostDelayedKeysFitIntoASnapshotAndSurviveAFailover() {
        assertThat(Limits.forSnapshotsOf(4 << 20, true)).isEqualTo(Limits.DEFAULTS);
        int maxBytes = 1 << 20;
        DrivenPartition queue = new DrivenPartition(tuning -> {
            tuning.delay = true;
            tuning.keyOrder = true;
            tuning.limits = Limits.forSnapshotsOf(maxBytes, true);
        });
        queue.log.endOffset = 1L << 40;
        queue.moveLogStart(queue.log.endOffset);
        for (int key = 0; key < 20_000; key++)
            queue.log.append(record("k" + key, START_MS + 1 + key), keyed("k" + key), plain());

        long keys = queue.consumeAll();
        assertThat(keys).isEqualTo(queue.tuning.limits.delayedKeys());
        assertThat(queue.status().stall()).isEqualTo(Stall.DELAYED_KEYS_LIMIT);
        assertThat(queue.store.sizeBytes()).isLessThan(maxBytes / 2);

        queue.failOver();
        queue.restore();
        assertThat(queue.fetch()).isEmpty();
        queue.sleep(20_000);
        assertThat(queue.consumeAll()).isEqualTo(60_000 - keys);
    }

    @Test
    void aHotKeyIsOneStoredEntryAndStopsNoOtherKey() {
        DrivenPartition queue = new DrivenPartition(tuning -> tuning.keyOrder = true);
        queue.log.append(keyed("hot"));
        queue.fetch("stuck", 1);
        SimpleRecord[] records = new SimpleRecord[BATCH];
        for (int batch = 0; batch < 100; batch++) {
            for (int i = 0; i < BATCH; i++) records[i] = keyed(i % 10 == 0 ? batch + "/" + i : "hot");
            queue.log.append(records);
        }

        assertThat(queue.consumeAll()).isEqualTo(10_000);
        assertThat(queue.store.sizeBytes()).isLessThan(100);

        queue.failOver();
        queue.restore();
        assertThat(queue.status().records().blockedByKey()).isEqualTo(90_000);
        assertThat(queue.partition.heapBytes()).isLessThan(2_000_000);
    }
}
