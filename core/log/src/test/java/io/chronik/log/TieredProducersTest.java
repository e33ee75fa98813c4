package io.chronik.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Duplicate;
import io.chronik.log.cleaner.Uploaded;
import io.chronik.log.config.LogSettings;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.producer.StartSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

/// A tiered log keeps knowing the producers whose batches it has only in the object store.
class TieredProducersTest {
    private static final LogSettings SETTINGS =
            LogSettings.defaults().withTiering(new LogSettings.TieringSettings(true, 1, -1));
    private static final long NOW_MS = 2_000;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));

    @Test
    void aRetryIsADuplicateAfterATruncationAndACrash() throws IOException {
        // Given
        PartitionLog log = withUploadedBatch();
        append(log, Batches.of(NOW_MS, "uncommitted"));
        log.truncateTo(1);

        // When
        disk.remove(logs.directory().resolve(ProducerSnapshot.FILE));
        disk.kill();

        // Then
        assertThat(append(logs.open(SETTINGS), retried())).isEqualTo(new Duplicate(0, 0, -1));
    }

    @Test
    void aRetryIsADuplicateWhenATruncationGoesBelowAllRecentSnapshots() throws IOException {
        // Given
        PartitionLog log = withUploadedBatch();
        for (int i = 0; i < 6; i++) {
            append(log, Batches.of(NOW_MS, "uncommitted"));
            TestLogs.sync(log);
            log.retention().deleteOldSegments(1, NOW_MS);
        }

        // When
        log.truncateTo(1);

        // Then
        assertThat(append(log, retried())).isEqualTo(new Duplicate(0, 0, -1));
    }

    @Test
    void aLogThatRestartsForgetsItsProducers() throws IOException {
        // Given
        PartitionLog log = withUploadedBatch();

        // When
        log.restartAt(5);

        // Then
        assertThat(disk.exists(logs.directory().resolve(StartSnapshot.FILE))).isFalse();
    }

    private PartitionLog withUploadedBatch() throws IOException {
        PartitionLog log = logs.open(SETTINGS);
        append(log, retried());
        TestLogs.sync(log);
        log.tiering().setUploaded(new Uploaded(1, NOW_MS));
        log.retention().deleteOldSegments(1, NOW_MS);
        assertThat(log.view().startOffset()).isEqualTo(1);
        return log;
    }

    private static AppendResult append(PartitionLog log, MemoryRecords records) {
        return log.appendAsLeader(records, 1, Origin.CLIENT, NOW_MS);
    }

    private static MemoryRecords retried() {
        return Batches.idempotent(9, 0, 0, "a");
    }
}
