package io.chronik.queues.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.config.LogSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class LogExcerptTest {
    @Test
    void aBacklogOfSmallBatchesIsNotReadFarBeyondTheExcerpt() throws IOException {
        // Given 8 MB in a file
        SimulatedDisk disk = new SimulatedDisk();
        TestLogs logs = new TestLogs(disk, Path.of("/data"));
        PartitionLog written = logs.open(LogSettings.defaults());
        ByteBuffer batches = ByteBuffer.allocate(9 << 20);
        for (int i = 0; i < 8_000; i++) {
            ByteBuffer batch = Batches.of(1_000, "x".repeat(1_000)).buffer();
            BatchHeader.assign(batch, i, 1);
            batches.put(batch);
        }
        written.appendAsFollower(MemoryRecords.readableRecords(batches.flip()), 1_000);
        logs.stop(written);
        PartitionLog log = logs.open(LogSettings.defaults());
        AtomicInteger reads = new AtomicInteger();
        disk.faults((operation, _) -> reads.addAndGet(operation == SimulatedDisk.Operation.READ ? 1 : 0));

        // When
        try (LogExcerpt excerpt =
                LogExcerpt.read(new LogExcerpt.Request(log.view(), 0, 8_000, 50 << 20, false, false))) {
            // Then
            assertThat(excerpt.read().endOffset()).isBetween(200L, 300L);
            assertThat(reads).hasValueLessThan(12);
        }
    }
}
