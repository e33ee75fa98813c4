package io.chronik.log.disk;

import io.chronik.base.ByteRateLimiter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Gives group commits priority over bulk reads and writes, which wait here to keep to the [BulkRate]. Each thread pays
/// for what it has read from storage, so the kernel's read-ahead counts, and the page cache does not. Thread-safe.
public final class DiskPacer {
    private static final int BURST_MS = 5;
    private static final int PIECE_BYTES = 256 << 10;

    /// A verified read fills its buffer beyond the last batch.
    private static final int READ_BEYOND_BYTES = 512 << 10;

    /// Readers hold shared threads, and one read must not pay for a long time of others.
    private static final int MAX_WAIT_MS = 250;

    private final LongSupplier readBytes;
    private final LongSupplier clockNs;

    private final BulkRate rate = new BulkRate();

    /// Two threads that prefetch the same piece take its pages in turns, and each page becomes an I/O operation.
    private final Object prefetching = new Object();

    /// Guarded by the monitor.
    private final ByteRateLimiter limiter;

    @SuppressWarnings("ThreadLocalUsage") // The counts belong to this pacer's source.
    private final ThreadLocal<@Nullable Count> counted = new ThreadLocal<>();

    /// What a thread had read at its last turn.
    private record Count(long bytes, long atMs) {}

    /// `readBytes` is the total of the calling thread.
    public DiskPacer(LongSupplier readBytes, LongSupplier clockNs) {
        this.readBytes = readBytes;
        this.clockNs = clockNs;
        long nowMs = TimeUnit.NANOSECONDS.toMillis(clockNs.getAsLong());
        limiter = new ByteRateLimiter(BulkRate.MIN_BYTES_PER_SECOND, BURST_MS, nowMs);
    }

    /// A pacer for logs without group commits, where nothing waits.
    public static DiskPacer none() {
        return new DiskPacer(() -> 0, () -> 0);
    }

    public void onCommit(long bytes, boolean isJournaled, long durationNs, long nowNs) {
        rate.onCommit(bytes, isJournaled, durationNs, nowNs);
    }

    public boolean isPacing() {
        return rate.bytesPerSecond(clockNs.getAsLong()) != BulkRate.UNLIMITED;
    }

    /// While pacing, brings [from, to) of a file with `sizeBytes` into the page cache, one small piece in each turn.
    /// The kernel's own read-ahead asks for megabytes at once, behind which a commit would queue. Blocks.
    public void load(Disk disk, Path file, long from, long to, long sizeBytes) {
        awaitTurn(0);
        long end = Math.min(to + READ_BEYOND_BYTES, sizeBytes);
        try {
            for (long piece = from - from % PIECE_BYTES; piece < end && isPacing(); piece += PIECE_BYTES) {
                if (disk.isCached(file, piece, Math.min(piece + PIECE_BYTES, end))) continue;
                synchronized (prefetching) {
                    disk.prefetch(file, piece, piece + PIECE_BYTES);
                }
                awaitTurn(0);
            }
        } catch (IOException _) {
            // It is only advice. If the file is at fault, the read reports it.
        }
    }

    /// Call it before `writtenBytes` are synced. Blocks.
    public void awaitTurn(long writtenBytes) {
        long waitMs = waitMs(writtenBytes);
        if (waitMs > 0) LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(waitMs));
    }

    long waitMs(long writtenBytes) {
        long nowNs = clockNs.getAsLong();
        long bytesPerSecond = rate.bytesPerSecond(nowNs);
        if (bytesPerSecond == BulkRate.UNLIMITED) return 0;
        long nowMs = TimeUnit.NANOSECONDS.toMillis(nowNs);
        long bytes = Math.min(readSinceLastTurn(nowMs) + writtenBytes, bytesPerSecond * MAX_WAIT_MS / 1_000);
        return bytes > 0 ? take(bytes, bytesPerSecond, nowMs) : 0;
    }

    /// What the thread has read long ago no longer delays a commit.
    private long readSinceLastTurn(long nowMs) {
        Count last = counted.get();
        Count now = new Count(readBytes.getAsLong(), nowMs);
        counted.set(now);
        return last == null || nowMs - last.atMs > 2 * MAX_WAIT_MS ? 0 : now.bytes - last.bytes;
    }

    private synchronized long take(long bytes, long bytesPerSecond, long nowMs) {
        limiter.setRate(bytesPerSecond, nowMs);
        limiter.take(bytes, nowMs);
        rate.onBulk(bytes);
        if (!limiter.isUsedUp(nowMs)) return 0;
        rate.onLimited();
        return Math.min(limiter.usedUpForMs(nowMs), MAX_WAIT_MS);
    }
}
