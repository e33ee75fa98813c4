package io.chronik.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.checkpoint.LogCheckpoint;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.CompactionSettings;
import io.chronik.log.config.LogSettings.RetentionSettings;
import io.chronik.log.config.LogSettings.SegmentSettings;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.DirectorySync;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.read.LogSlice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Test;

/// Records without a timestamp are as old as their append.
class UntimedRecordsTest {
    private static final long RETENTION_MS = 30_000;
    private static final long UNTIMED = RecordBatch.NO_TIMESTAMP;

    /// When the log that the tests begin with was appended to last. It was created at 0.
    private static final long LAST_APPEND_MS = 28_000;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));

    @Test
    void areKeptForTheWholeRetentionTimeSinceTheLastAppend() throws IOException {
        PartitionLog log = appendedTwice(deleting());

        assertKeptForTheWholeTime(log);
    }

    @Test
    void areKeptAsLongOnFollowers() throws IOException {
        // Given
        PartitionLog leader = appendedTwice(deleting());
        PartitionLog follower = new TestLogs(disk, Path.of("/follower")).open(deleting());
        follower.appendAsFollower(Batches.of(UNTIMED, "first"), 0);

        // When
        follower.appendAsFollower(lastOf(leader), LAST_APPEND_MS);
        TestLogs.sync(follower);

        // Then
        assertKeptForTheWholeTime(follower);
    }

    @Test
    void areKeptAsLongAfterACleanStop() throws IOException {
        // Given
        PartitionLog log = appendedTwice(deleting());

        // When
        logs.stop(log);
        copyWithTime(0);

        // Then
        assertKeptForTheWholeTime(logs.open(deleting()));
    }

    @Test
    void areKeptAsLongAfterAKill() throws IOException {
        // Given
        var _ = appendedTwice(deleting());

        // When
        disk.kill();

        // Then
        assertKeptForTheWholeTime(logs.open(deleting()));
    }

    @Test
    void areNotExpiredByTheFileTimeOfAClockThatWasBehind() throws IOException {
        // Given
        var _ = appendedTwice(deleting());
        disk.kill();
        copyWithTime(-RETENTION_MS);

        // When
        PartitionLog log = logs.open(deleting());

        // Then
        assertThat(log.retention().deleteOldSegments(2, RETENTION_MS + 1)).isZero();
    }

    @Test
    void areKeptAsLongAfterAPowerCutThatLeavesATornTail() throws IOException {
        // Given
        PartitionLog log = appendedTwice(deleting());
        append(log, UNTIMED, "torn", LAST_APPEND_MS);

        // When
        disk.powerCut(new Random(1));

        // Then
        assertKeptForTheWholeTime(logs.open(deleting()));
    }

    @Test
    void goByTheirFileWhereTheCheckpointDoesNotTell() throws IOException {
        // Given
        PartitionLog log = appendedTwice(deleting());
        List<String> lines = new java.util.ArrayList<>(checkpointOf(log).lines());
        lines.replaceAll(line -> line.startsWith("segment") ? line.substring(0, line.lastIndexOf(' ')) : line);

        // When
        LogCheckpoint.parse(lines).write(disk, directory(), CheckpointFile.Sync.BEFORE_RENAME);

        // Then
        assertKeptForTheWholeTime(logs.open(deleting()));
    }

    @Test
    void keepASegmentWhoseOtherRecordsAreOld() throws IOException {
        // Given
        PartitionLog log = logs.open(deleting());
        append(log, 5, "old", 0);
        append(log, UNTIMED, "new", LAST_APPEND_MS);
        TestLogs.sync(log);

        assertKeptForTheWholeTime(log);
    }

    @Test
    void areKeptAsLongAfterATruncationBehindThem() throws IOException {
        // Given
        PartitionLog log = appendedTwice(deleting());
        append(log, 5, "cut off", LAST_APPEND_MS);

        // When
        log.truncateTo(2);

        // Then
        assertKeptForTheWholeTime(log);
    }

    @Test
    void areNotCompactedBeforeTheMinimumLagIsOver() throws IOException {
        // Given
        PartitionLog log = appendedTwice(compacting());

        // When
        Optional<Compaction> early = log.compaction().prepare(3, Long.MAX_VALUE, LAST_APPEND_MS + RETENTION_MS - 1);
        Optional<Compaction> due = log.compaction().prepare(3, Long.MAX_VALUE, LAST_APPEND_MS + RETENTION_MS);

        // Then
        assertThat(early).isEmpty();
        assertThat(due).isPresent();
    }

    @Test
    void areAsOldAfterACompactionAsBefore() throws IOException {
        // Given
        PartitionLog log = appendedTwice(compacting());
        Compaction compaction =
                log.compaction().prepare(3, Long.MAX_VALUE, 100_000).orElseThrow();

        // When
        compaction.run();
        log.compaction().complete(compaction);
        disk.time(100_000);

        // Then
        assertKeptForTheWholeTime(logs.open(deleting()));
        log.configure(deleting());
        assertKeptForTheWholeTime(log);
    }

    private PartitionLog appendedTwice(LogSettings settings) throws IOException {
        PartitionLog log = logs.open(settings);
        append(log, UNTIMED, "first", 0);
        append(log, UNTIMED, "last", LAST_APPEND_MS);
        TestLogs.sync(log);
        return log;
    }

    private void append(PartitionLog log, long timestamp, String value, long nowMs) {
        disk.time(nowMs);
        var appended = log.appendAsLeader(Batches.of(timestamp, value), 0, Origin.CLIENT, nowMs);
        assertThat(appended).isInstanceOf(AppendResult.Appended.class);
    }

    private static void assertKeptForTheWholeTime(PartitionLog log) {
        long end = log.view().endOffset();
        assertThat(log.retention().deleteOldSegments(end, LAST_APPEND_MS + RETENTION_MS))
                .isZero();
        assertThat(log.retention().deleteOldSegments(end, LAST_APPEND_MS + RETENTION_MS + 1))
                .isPositive();
        assertThat(log.view().startOffset()).isEqualTo(end);
    }

    private static MemoryRecords lastOf(PartitionLog log) throws IOException {
        long end = log.view().endOffset();
        try (LogSlice slice = log.view().read(end - 1, end, 1 << 20, true)) {
            return MemoryRecords.readableRecords(slice.copy());
        }
    }

    /// The files are as they were, and their times are not.
    private void copyWithTime(long timeMs) {
        disk.touch(logs.segment(0), timeMs);
    }

    private PartitionDirectory directory() throws IOException {
        return new PartitionDirectory(
                disk, new DirectorySync(disk, logs.directory().resolveSibling("")), TestLogs.ID);
    }

    /// As a stop would write it.
    private LogCheckpoint checkpointOf(PartitionLog log) throws IOException {
        logs.stop(log);
        return logs.closedLogs()
                .take(TestLogs.ID.topicId(), TestLogs.ID.partition())
                .orElseThrow()
                .checkpoint();
    }

    private static LogSettings deleting() {
        return settings(true, false);
    }

    private static LogSettings compacting() {
        return settings(false, true);
    }

    private static LogSettings settings(boolean delete, boolean compact) {
        LogSettings d = LogSettings.defaults();
        return d.withSegment(new SegmentSettings(1 << 30, 10 << 20, 4096, LAST_APPEND_MS, 0))
                .withRetention(new RetentionSettings(delete, RETENTION_MS, -1))
                .withCompaction(new CompactionSettings(compact, RETENTION_MS, Long.MAX_VALUE, 0.5, 0));
    }
}
