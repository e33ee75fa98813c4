package io.chronik.log.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.DirectWrites.Write;
import io.chronik.log.disk.linux.MountTable;
import io.chronik.log.file.TailLimits;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// With the real kernel and file system.
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class LinuxDirectWritesTest {
    private static final int BLOCK = 4096;

    @TempDir
    Path directory;

    @BeforeEach
    void onAFileSystemThatHasThem() throws IOException {
        assumeThat(MountTable.fileSystemOf(directory)).isIn("ext4", "xfs");
    }

    @Test
    void writesPiecesIntoMoreFilesThanOneCallTakes() throws IOException {
        try (DirectWrites writes = new FileDisk().directWrites(directory)) {
            // Given
            int files = 70;
            byte[] content = new byte[files * BLOCK];
            new Random(1).nextBytes(content);
            ByteBuffer memory =
                    new FileDisk().memory(directory, content.length).bytes().put(0, content);
            List<Write> all = new ArrayList<>();
            for (int i = 0; i < files; i++) {
                int file = writes.open(Files.createFile(directory.resolve("file-" + i)));
                writes.reserve(file, 0, 4 * BLOCK);
                all.add(new Write(file, BLOCK, List.of(memory.slice(i * BLOCK, BLOCK), memory.slice(0, BLOCK))));
            }

            // When
            writes.write(all);

            // Then
            for (int i = 0; i < files; i++) {
                writes.close(all.get(i).descriptor());
                byte[] expected = new byte[4 * BLOCK];
                System.arraycopy(content, i * BLOCK, expected, BLOCK, BLOCK);
                System.arraycopy(content, 0, expected, 2 * BLOCK, BLOCK);
                assertThat(Files.readAllBytes(directory.resolve("file-" + i))).isEqualTo(expected);
            }
        }
    }

    @Test
    void writesMorePiecesThanOneRequestTakes() throws IOException {
        try (DirectWrites writes = new FileDisk().directWrites(directory)) {
            // Given
            ByteBuffer memory = new FileDisk().memory(directory, 7 * BLOCK).bytes();
            for (int i = 0; i < 7; i++) memory.put(i * BLOCK, (byte) (1 + i));
            List<ByteBuffer> pieces = new ArrayList<>();
            for (int i = 0; i < 1030; i++) pieces.add(memory.slice(i % 7 * BLOCK, BLOCK));
            Path path = Files.createFile(directory.resolve("file"));
            int file = writes.open(path);
            writes.reserve(file, 0, 1031L * BLOCK);

            // When
            writes.write(List.of(new Write(file, BLOCK, pieces)));

            // Then
            writes.close(file);
            byte[] content = Files.readAllBytes(path);
            for (int i = 0; i < pieces.size(); i++)
                assertThat(content[(1 + i) * BLOCK]).isEqualTo((byte) (1 + i % 7));
        }
    }

    @Test
    void aSectorIsWrittenWithoutTheRestOfItsPage() throws IOException {
        // Given
        Disk disk = new FileDisk();
        byte[] content = new byte[2 * BLOCK];
        new Random(1).nextBytes(content);
        Path path = Files.write(directory.resolve("file"), content);
        Optional<Disk.DiskFile> opened = LinuxSectorFile.open(disk, path);
        assumeThat(opened).as("a device with sectors of 512 bytes").isPresent();
        ByteBuffer sector =
                disk.uncachedBuffer(path, BLOCK).put(0, content, 0, 512).limit(512);

        // When
        try (Disk.DiskFile file = opened.orElseThrow()) {
            file.write(sector, 1536);
            file.sync();
            assertThatThrownBy(() -> file.write(sector.rewind(), 1)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> file.write(ByteBuffer.allocate(512), 0)).isInstanceOf(IOException.class);
        }

        // Then
        System.arraycopy(content, 0, content, 1536, 512);
        assertThat(Files.readAllBytes(path)).isEqualTo(content);
    }

    @Test
    void tellsOfOneWriteOfSeveralThatFails() throws IOException {
        try (DirectWrites writes = new FileDisk().directWrites(directory)) {
            int file = writes.open(Files.createFile(directory.resolve("file")));
            writes.reserve(file, 0, 4 * BLOCK);
            List<ByteBuffer> block =
                    List.of(new FileDisk().memory(directory, BLOCK).bytes());
            List<Write> oneNotAligned = List.of(new Write(file, 0, block), new Write(file, BLOCK + 1, block));

            assertThatThrownBy(() -> writes.write(oneNotAligned)).isInstanceOf(IOException.class);
            writes.close(file);
        }
    }

    @Test
    void readersOfTheFileSeeWhatWasAppendedWhileTailsComeAndGo() throws Exception {
        // Given: readers do not keep a log from its next tail.
        TestLogs logs = new TestLogs(new FileDisk(), directory)
                .with(new TailLimits(64 * BLOCK, 1, true, BLOCK, 2 * BLOCK, 1 << 16, 1, 0, 0));
        PartitionLog log = logs.open(LogSettings.defaults());
        int rounds = Integer.getInteger("chronik.log.rounds", 400);
        int withZeros = 0;

        try (ExecutorService others = Executors.newFixedThreadPool(3)) {
            for (int round = 0; round < rounds; round++) {
                // When: a sync, appends, and now and then a reader and a sweep, all at once.
                append(log);
                SyncTask task = log.syncTask();
                LogView view = log.view();
                List<Future<?>> running = new ArrayList<>();
                running.add(others.submit(() -> sync(task)));
                if (round % 7 == 6) running.add(others.submit(() -> checkFile(view, view.endOffset() - 13)));
                if (round % 3 == 2) running.add(others.submit(logs::runTailWork));
                append(log);
                for (Future<?> each : running) each.get();
                log.onSynced(task);
                if (Files.size(logs.segment(0)) > log.view().sizeBytes()) withZeros++;
            }
        }
        log.close();
        logs.tails().close();

        // Then
        assertThat(withZeros).isGreaterThan(rounds / 4);
        assertThat(Files.size(logs.segment(0))).isEqualTo(log.view().sizeBytes());
        new FileDisk().dropCached(logs.segment(0), 0, Long.MAX_VALUE);
        assertThat(checkFile(logs.open(LogSettings.defaults()).view(), 0)).isEqualTo(2 * rounds);
    }

    private static SyncTask sync(SyncTask task) throws IOException {
        task.sync();
        return task;
    }

    private static void append(PartitionLog log) {
        log.appendAsLeader(Batches.of(1, valueAt(log.view().endOffset())), 1, Origin.CLIENT, 1);
    }

    private static String valueAt(long offset) {
        return (offset + ",").repeat((int) (1 + offset * 617 % 2000));
    }

    /// As a response reads it. Returns how many records there are.
    private static int checkFile(LogView view, long offset) throws IOException {
        try (LogSlice slice = view.read(offset, view.endOffset(), 1 << 30, true)) {
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
            Optional<FileChannel> channel = slice.channel();
            if (channel.isPresent()) channel.get().read(bytes, slice.filePosition());
            else slice.copyTo(bytes);
            List<String> expected = new ArrayList<>();
            for (long at = offset; at < view.endOffset(); at++) expected.add(at + "=" + valueAt(at));
            assertThat(Batches.values(bytes.flip())).isEqualTo(expected);
            return expected.size();
        }
    }
}
