package io.chronik.cli.segment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.FileLogStore;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.config.TailOptions;
import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.sync.CommitJournal;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class LogDumpTest {
    /// The result of one dump.
    private record Run(int exitCode, String out, String err) {}

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private Path segment;

    private int firstBatchBytes;

    @BeforeEach
    void writeTwoBatches() throws IOException {
        segment = directory.resolve("00000000000000000100.log");
        MemoryRecords first = MemoryRecords.withRecords(100L, Compression.NONE, 3, record("k", "v"), record("k", "w"));
        MemoryRecords second =
                MemoryRecords.withRecords(102L, Compression.gzip().build(), 3, record("x", "y"));
        firstBatchBytes = first.sizeInBytes();
        Files.write(segment, bytes(first));
        Files.write(segment, bytes(second), StandardOpenOption.APPEND);
    }

    @Test
    void intactSegmentHasOneLinePerBatch() {
        Run run = dump(segment.toString());
        assertThat(run.exitCode).isZero();
        assertThat(run.out.lines().toList())
                .satisfiesExactly(
                        heading -> assertThat(heading).startsWith("POSITION"),
                        batch -> assertThat(batch).startsWith("0 ").contains(" 100 ", " 101 "),
                        batch -> assertThat(batch)
                                .startsWith(firstBatchBytes + " ")
                                .contains(" 102 ", "gzip"),
                        sum -> assertThat(sum)
                                .startsWith("2 batches, 3 records")
                                .endsWith("intact"));
    }

    @Test
    void recordsAreShownWhenAskedFor() {
        assertThat(dump("--records", segment.toString()).out).contains("key \"k\"  value \"w\"", "key \"x\"");
    }

    @Test
    void shareStateIsDecodedAndOtherRecordsAreShownAsTheyAre() throws IOException {
        // Given a tombstone for partition 7 of group "g": type, group, topic id, partition
        ByteBuffer key =
                ByteBuffer.allocate(25).putShort((short) 0).putShort((short) 1).put((byte) 'g');
        key.putLong(1).putLong(1).putInt(7);
        var tombstone = MemoryRecords.withRecords(103L, Compression.NONE, 3, new SimpleRecord(key.array(), null));
        Files.write(segment, bytes(tombstone), StandardOpenOption.APPEND);

        // When
        Run run = dump("--share-state", segment.toString());

        // Then
        assertThat(run.exitCode).isZero();
        assertThat(run.out).contains("key \"x\"", "{\"kind\":\"tombstone\",\"group\":\"g\"", "\"partition\":7");
    }

    @Test
    void jsonHasALinePerBatchAndASummary() {
        Run run = dump("-o", "json", segment.toString());
        assertThat(run.out.lines())
                .hasSize(3)
                .last()
                .asString()
                .contains("\"type\":\"summary\"", "\"records\":3", "\"intact\":true");
    }

    @Test
    void flippedBitIsReportedWithItsBatchsPosition() throws IOException {
        // Given
        byte[] bytes = Files.readAllBytes(segment);
        bytes[bytes.length - 1] ^= 1;
        Files.write(segment, bytes);

        // When
        Run run = dump(segment.toString());

        // Then
        assertThat(run.exitCode).isEqualTo(1);
        assertThat(run.err.lines()).singleElement().asString().contains("position " + firstBatchBytes, "CRC");
        assertThat(run.out).contains("1 batches, 2 records").contains("DAMAGED");
    }

    @Test
    void everyTruncationOfTheSecondBatchIsReported() throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        // Its first seven bytes are zeros, which look like space allocated ahead.
        for (int size = firstBatchBytes + 8; size < bytes.length; size++) {
            Files.write(segment, Arrays.copyOf(bytes, size));
            Run run = dump(segment.toString());
            assertThat(run.exitCode).as("cut to %d bytes", size).isEqualTo(1);
            assertThat(run.err).contains("position " + firstBatchBytes);
        }
    }

    @Test
    void zeroTailIsSpaceAllocatedAhead() throws IOException {
        Files.write(segment, new byte[4096], StandardOpenOption.APPEND);
        Run run = dump(segment.toString());
        assertThat(run.exitCode).isZero();
        assertThat(run.out).contains("zeros from position").contains("4096 preallocated bytes");
    }

    @Test
    void recordsThatOnlyTheCommitJournalHasAreShown() throws IOException {
        // Given: a node that runs, and a file that lacks all but its first batch.
        Path dataDir = directory.resolve("data");
        TopicIdPartition id = new TopicIdPartition(new Uuid(1, 2), 0, "orders");
        Path file = dataDir.resolve("partitions/" + id.topicId() + "-0/00000000000000000000.log");
        LogStoreOptions options =
                LogStoreOptions.defaults().withJournalHalfBytes(64 << 10).withTails(TailOptions.NONE);
        Disk disk = new FileDisk();
        FileLogStore store = FileLogStore.open(disk, dataDir, options, _ -> {});
        PartitionLog log = store.openOrCreate(id, LogSettings.defaults(), 1);
        try (CommitJournal journal = new CommitJournal(
                disk,
                dataDir,
                DiskSpace.unlimited(),
                options,
                new AtOnce(),
                () -> 1,
                new AtomicReference<>(),
                _ -> {})) {
            SyncTask first = append(log, "in the file");
            first.sync();
            log.onSynced(first);
            assertThat(journal.isReady()).isTrue();
            assertThat(journal.sync(List.of(append(log, "in the journal")))).isEmpty();
            Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) first.bytes()));

            // When
            Run run = dump("--records", file.toString());

            // Then
            assertThat(run.exitCode).isZero();
            assertThat(run.out).contains("in the file", "in the journal", "2 batches");
        } finally {
            log.close();
            store.close();
        }
    }

    private static SyncTask append(PartitionLog log, String value) {
        log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, record("k", value)), 1, Origin.CLIENT, 1_000);
        return log.syncTask();
    }

    /// Runs a task on the calling thread, and a delayed one never.
    private static final class AtOnce implements BackgroundExecutor {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void after(long delayMs, Runnable task) {}

        @Override
        public void close() {}
    }

    @Test
    void aBatchWithoutItsLastBlockIsDamageOnlyIfNoNodeCanBeWritingIt() throws IOException {
        // Given
        Path partition = Files.createDirectories(directory.resolve("partitions/" + new Uuid(1, 2) + "-0"));
        Files.createFile(directory.resolve("lock"));
        byte[] batch = bytes(MemoryRecords.withRecords(Compression.NONE, record("k", "v".repeat(6_000))));
        Path file = Files.write(
                partition.resolve("00000000000000000000.log"), Arrays.copyOf(Arrays.copyOf(batch, 4096), 16_384));

        // When
        Run running = dump(file.toString());
        Path next = Files.createFile(partition.resolve("00000000000000000001.log"));
        Run rolled = dump(file.toString());
        Files.move(next, directory.resolve("clean-shutdown"));
        Run stopped = dump(file.toString());

        // Then
        assertThat(running.exitCode).isZero();
        assertThat(running.out).contains("unfinished batch at position 0");
        assertThat(rolled.exitCode).isEqualTo(1);
        assertThat(stopped.exitCode).isEqualTo(1);
    }

    @Test
    void offsetBelowTheFilesNameIsDamage() throws IOException {
        Path renamed = Files.move(segment, directory.resolve("00000000000000000101.log"));
        Run run = dump(renamed.toString());
        assertThat(run.exitCode).isEqualTo(1);
        assertThat(run.err).contains("position 0").contains("base offset 100 is below 101");
    }

    @Test
    void offsetIndexShowsAbsoluteOffsets() throws IOException {
        // Given
        Path index = directory.resolve("00000000000000000100.index");
        Files.write(
                index,
                ByteBuffer.allocate(32).putInt(1).putInt(0).putInt(2).putInt(77).array());

        // When
        Run run = dump(index.toString());

        // Then
        assertThat(run.exitCode).isZero();
        assertThat(run.out.lines()).containsExactly("OFFSET  POSITION", "101     0", "102     77");
    }

    @Test
    void timeIndexThatGoesBackIsDamage() throws IOException {
        Path index = directory.resolve("00000000000000000100.timeindex");
        Files.write(
                index,
                ByteBuffer.allocate(24)
                        .putLong(5)
                        .putInt(0)
                        .putLong(4)
                        .putInt(1)
                        .array());
        assertThat(dump(index.toString()).exitCode).isEqualTo(1);
    }

    @Test
    void missingFileIsAFailure() {
        assertThat(dump(directory.resolve("none.log").toString()).exitCode).isEqualTo(1);
    }

    private static SimpleRecord record(String key, String value) {
        return new SimpleRecord(1_000L, key.getBytes(UTF_8), value.getBytes(UTF_8));
    }

    private static byte[] bytes(MemoryRecords records) {
        byte[] bytes = new byte[records.sizeInBytes()];
        records.buffer().duplicate().get(bytes);
        return bytes;
    }

    private static Run dump(String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = new CommandLine(new LogDump())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .setExecutionExceptionHandler((_, _, _) -> 1)
                .execute(args);
        return new Run(exitCode, out.toString(), err.toString());
    }
}
