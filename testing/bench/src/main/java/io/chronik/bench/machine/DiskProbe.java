package io.chronik.bench.machine;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.FileDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;

/// Times small durable writes to the disk that holds a directory.
public final class DiskProbe implements AutoCloseable {
    private static final int SAMPLES = 101;
    private static final Duration STALL = Duration.ofMillis(20);
    private static final Duration STEADY = Duration.ofSeconds(3);
    private static final Duration MAX_SETTLING = Duration.ofSeconds(30);

    private final ByteBuffer block = ByteBuffer.allocateDirect(Disk.PAGE_BYTES);
    private final DiskFile file;

    private DiskProbe(Path directory) throws IOException {
        file = new FileDisk().open(Files.createTempFile(directory, "probe-", ""), true);
    }

    /// The median time to overwrite one block and fdatasync it. An append would also write the file's size.
    public static double syncedWriteMs(Path directory) {
        try (DiskProbe probe = new DiskProbe(directory)) {
            long[] timesNs = new long[SAMPLES];
            for (int i = 0; i < SAMPLES; i++) timesNs[i] = probe.syncedWriteNs();
            Arrays.sort(timesNs);
            return timesNs[SAMPLES / 2] / 1e6;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns when the disk has not stalled for a while, or after [#MAX_SETTLING]. A virtual machine reports freed
    /// memory to its host every two seconds, and its disk can stall meanwhile.
    public static void awaitSteady(Path directory) {
        try (DiskProbe probe = new DiskProbe(directory)) {
            long endNs = System.nanoTime() + MAX_SETTLING.toNanos();
            long steadySinceNs = System.nanoTime();
            while (System.nanoTime() - steadySinceNs < STEADY.toNanos() && System.nanoTime() - endNs < 0) {
                long beginNs = System.nanoTime();
                var _ = probe.syncedWriteNs();
                LockSupport.parkNanos(1_000_000);
                if (System.nanoTime() - beginNs > STALL.toNanos()) steadySinceNs = System.nanoTime();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long syncedWriteNs() throws IOException {
        long beginNs = System.nanoTime();
        file.write(block.clear(), 0);
        file.sync();
        return System.nanoTime() - beginNs;
    }

    @Override
    public void close() throws IOException {
        file.close();
        Files.delete(file.path());
    }
}
