package io.chronik.iceberg.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Syncs a file in small steps while DuckDB writes it. DuckDB syncs all of it at the end, which would stall the logs
/// on the same disk.
final class Writeback implements AutoCloseable {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long STEP_BYTES = 1 << 20;

    private volatile boolean isClosed;

    Writeback(Path path) {
        Thread.ofPlatform().daemon().name("writeback").start(() -> run(path));
    }

    private void run(Path path) {
        for (long syncedBytes = 0; !isClosed; LockSupport.parkNanos(INTERVAL_NS)) {
            long sizeBytes = path.toFile().length();
            if (sizeBytes - syncedBytes < STEP_BYTES) continue;
            try (FileChannel file = FileChannel.open(path)) {
                file.force(false);
                syncedBytes = sizeBytes;
            } catch (IOException _) {
                // DuckDB's own sync reports a failure of the disk.
                return;
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
