package io.chronik.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk.Operation;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.LogFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A log whose disk rejects appends for a while.
class FailedAppendsTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private PartitionLog log;

    @BeforeEach
    void setUp() throws IOException {
        log = logs.open(TestSettings.segmentBytes(1 << 20));
        append("before");
        TestLogs.sync(log);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "No space left on device",
                "Auf dem Gerät ist kein Speicherplatz mehr verfügbar",
                "Disk quota exceeded",
                "Read-only file system",
                "Input/output error",
                "File too large"
            })
    void takesRecordsAgainAsSoonAsTheDiskDoes(String text) throws IOException {
        // Given
        refuse(text, EnumSet.of(Operation.WRITE));
        assertRefused();

        // When
        disk.faults(SimulatedDisk.Faults.NONE);
        append("after");
        TestLogs.sync(log);

        // Then
        assertThat(TestLogs.readAll(log.view(), 0)).containsExactly("0=before", "1=after");
        disk.kill();
        assertThat(TestLogs.readAll(logs.open(LogSettings.defaults()).view(), 0))
                .containsExactly("0=before", "1=after");
    }

    @Test
    void takesRecordsAgainWhenTheRestCouldNotBeCutOffAtOnce() throws IOException {
        // Given
        refuse("Read-only file system", EnumSet.of(Operation.WRITE, Operation.TRUNCATE));
        assertRefused();
        assertRefused();

        // When
        disk.faults(SimulatedDisk.Faults.NONE);
        append("x");
        TestLogs.sync(log);

        // Then
        assertThat(disk.content(logs.segment(0))).hasSize((int) log.view().sizeBytes());
        assertThat(TestLogs.readAll(log.view(), 0)).containsExactly("0=before", "1=x");
    }

    @Test
    void takesRecordsAgainWhenNoSegmentCouldBeCreated() throws IOException {
        // Given
        log = logs.open(TestSettings.segmentBytes(450));
        refuse("Too many open files", EnumSet.of(Operation.CREATE));
        assertRefused();

        // When
        disk.faults(SimulatedDisk.Faults.NONE);
        append("after");

        // Then
        assertThat(TestLogs.readAll(log.view(), 0)).containsExactly("0=before", "1=after");
    }

    @Test
    void theEmptySegmentOfAFailedAppendGetsADurableNameAfterTheLogIsReopened() throws IOException {
        // Given
        logs.syncBeforeOpen(true);
        log = logs.open(TestSettings.segmentBytes(450));
        refuse("No space left on device", EnumSet.of(Operation.WRITE));
        assertRefused();
        log.close();
        disk.faults(SimulatedDisk.Faults.NONE);
        log = logs.open(TestLogs.ID, TestSettings.segmentBytes(450));

        // When
        append("after");
        TestLogs.sync(log);

        // Then
        assertThat(disk.durableNames(logs.directory())).contains("00000000000000000001.log");
    }

    @Test
    void takesNothingMoreWhenItIsNotKnownWhatIsOnTheDisk() {
        // Given
        refuse("Input/output error", EnumSet.of(Operation.WRITE, Operation.SYNC));
        assertRefused();

        // When
        disk.faults(SimulatedDisk.Faults.NONE);

        // Then
        assertRefused();
        assertThat(logs.syncFailures).isNotEmpty();
    }

    private void refuse(String text, Set<Operation> operations) {
        disk.faults((operation, path) -> {
            if (operations.contains(operation)) throw new IOException(text);
        });
    }

    private void append(String value) {
        assertThat(log.appendAsLeader(Batches.of(1000, value), 0, Origin.CLIENT, 1000))
                .isInstanceOf(AppendResult.Appended.class);
    }

    private void assertRefused() {
        long endOffset = log.view().endOffset();
        assertThatThrownBy(() -> append("refused".repeat(50))).isInstanceOf(LogFailure.class);
        assertThat(log.view().endOffset()).isEqualTo(endOffset);
    }
}
