package io.chronik.log.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogPrefixTest {
    private static final LogSettings SETTINGS = LogSettings.keepingAll(1 << 20);

    /// Ten records, two in each leader epoch.
    private final PartitionLog source = open(new SimulatedDisk());

    LogPrefixTest() throws IOException {
        for (int offset = 0; offset < 10; offset++) {
            var _ = source.appendAsLeader(
                    Batches.idempotent(7, 0, offset, "v" + offset), offset / 2, PartitionLog.Origin.CLIENT, 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"10, 10", "5, 5", "5, 7", "0, 7"})
    void aPowerCutAtAnyStepLeavesTheOldOrTheNewStart(long storedOffset, long startOffset) throws IOException {
        for (int step = 0, left = -1; left < 0; step++) {
            // Given
            SimulatedDisk disk = new SimulatedDisk();
            PartitionLog log = restored(disk, storedOffset);
            log.advanceStartOffset(startOffset);
            AtomicInteger operations = new AtomicInteger(step);
            disk.faults((operation, _) -> {
                if (operation != SimulatedDisk.Operation.READ && operations.getAndDecrement() <= 0)
                    throw new IOException("no power");
            });

            // When
            Throwable failure = catchThrowable(() -> prepend(log));
            left = operations.get();
            disk.faults(SimulatedDisk.Faults.NONE);
            disk.powerCut(new Random(step));
            PartitionLog reopened = open(disk);

            // Then
            assertThat(reopened.view().startOffset()).isIn(1L, failure == null ? 1 : startOffset);
            if (reopened.view().startOffset() > 1) prepend(reopened);
            assertThat(reopened.view().damage()).isEmpty();
            assertThat(reopened.view().epochs())
                    .isEqualTo(source.view().epochs().from(1));
            assertThat(TestLogs.readAll(reopened.view(), 1)).isEqualTo(TestLogs.readAll(source.view(), 1));
        }
    }

    @ParameterizedTest
    @CsvSource({"8, 8", "7, 8"})
    void offsetsThatCompactionHasEmptiedAreNoGap(long storedOffset, long startOffset) throws IOException {
        // Given
        SimulatedDisk disk = new SimulatedDisk();
        PartitionLog log = restored(disk, storedOffset);
        log.advanceStartOffset(startOffset);

        // When
        try (LogPrefix prefix = log.tiering().preparePrefix()) {
            prefix.add(batches(1, 2), 0, 3, source.view().epochs(), 0);
            prefix.add(batches(4, 5), 3, 8, source.view().epochs(), 0);
            prefix.finish();
            assertThat(log.tiering().prepend(prefix, 0)).isTrue();
        }
        disk.powerCut(new Random(1));
        PartitionLog reopened = open(disk);

        // Then
        assertThat(reopened.view().startOffset()).isZero();
        assertThat(reopened.view().damage()).isEmpty();
        assertThat(TestLogs.readAll(reopened.view(), 0))
                .startsWith("1=v1", "4=v4")
                .endsWith("8=v8", "9=v9");
    }

    @Test
    void aPrefixThatDoesNotEndAtTheStartIsRejected() throws IOException {
        PartitionLog log = restored(new SimulatedDisk(), 5);
        try (LogPrefix prefix = log.tiering().preparePrefix()) {
            prefix.add(batches(0, 3), 0, 3, source.view().epochs(), 0);
            assertThatThrownBy(prefix::finish).hasMessageContaining("gap");
            assertThatThrownBy(
                            () -> prefix.add(batches(4, 5), 4, 5, source.view().epochs(), 0))
                    .hasMessageContaining("gap");
            prefix.add(batches(3, 5), 3, 5, source.view().epochs(), 0);
            prefix.finish();

            log.advanceStartOffset(6);

            assertThat(log.tiering().prepend(prefix, 0)).isFalse();
        }
    }

    @Test
    void aProducerWithTheIdOfARestoredOneIsNotTakenForIt() throws IOException {
        PartitionLog newReplica = restored(new SimulatedDisk(), 0);

        newReplica.tiering().setRestoredEnd(10);

        assertThat(newReplica.appendAsLeader(Batches.idempotent(7, 0, 9, "new"), 9, PartitionLog.Origin.CLIENT, 0))
                .isInstanceOf(AppendResult.Appended.class);
        newReplica.tiering().setRestoredEnd(10);
        assertThat(newReplica.appendAsLeader(Batches.idempotent(7, 0, 9, "new"), 9, PartitionLog.Origin.CLIENT, 0))
                .isInstanceOf(AppendResult.Duplicate.class);
    }

    private static PartitionLog open(SimulatedDisk disk) throws IOException {
        return new TestLogs(disk, Path.of("/data")).open(SETTINGS);
    }

    private PartitionLog restored(SimulatedDisk disk, long fromOffset) throws IOException {
        PartitionLog log = open(disk);
        log.restartAt(fromOffset);
        var _ = log.appendAsFollower(MemoryRecords.readableRecords(batches(fromOffset, 10)), 0);
        TestLogs.sync(log);
        return log;
    }

    private void prepend(PartitionLog log) throws IOException {
        try (LogPrefix prefix = log.tiering().preparePrefix()) {
            prefix.add(batches(0, 10), 0, 10, source.view().epochs(), 0);
            prefix.finish();
            assertThat(log.tiering().prepend(prefix, 1)).isTrue();
        }
    }

    private ByteBuffer batches(long fromOffset, long endOffset) throws IOException {
        try (LogSlice slice = source.view().read(fromOffset, endOffset, 1 << 20, true)) {
            return slice.copy();
        }
    }
}
