package io.chronik.log.disk;

import io.chronik.base.ByteRateLimiter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/// Gives group commits priority over bulk reads, which wait here to keep to the [ReadRate]. It counts what the whole
/// process has read from storage, so the kernel's read-ahead counts and the page cache does not. Thread-safe.
public final class ReadPacer {
    private static final int BURST_MS = 5;
    private static final int PIECE_BYTES = 256 << 10;

    /// Readers hold shared threads, and one read must not pay for a long time of others.
    private static final int MAX_WAIT_MS = 250;

    private final LongSupplier readBytes;
    private final LongSupplier clockNs;

    private final ReadRate rate = new ReadRate();

    // Guarded by the monitor, which only readers take, because they hold it while `readBytes` reads a file.
    private final ByteRateLimiter limiter;
    private long countedBytes;
    private long countedMs;

    /// `readBytes` only grows.
    public ReadPacer(LongSupplier readBytes, LongSupplier clockNs) {
        this.readBytes = readBytes;
        this.clockNs = clockNs;
        long nowMs = TimeUnit.NANOSECONDS.toMillis(clockNs.getAsLong());
        limiter = new ByteRateLimiter(ReadRate.MIN_BYTES_PER_SECOND, BURST_MS, nowMs);
        countedMs = nowMs - 4 * MAX_WAIT_MS;
    }

    /// For logs without group commits, where no read waits.
    public static ReadPacer none() {
        return new ReadPacer(() -> 0, () -> 0);
    }

    public void onJournaled(long bytes, long durationNs, long nowNs) {
        rate.onCommit(bytes, durationNs, nowNs);
    }

    public boolean isPacing() {
        return rate.bytesPerSecond(clockNs.getAsLong()) != ReadRate.UNLIMITED;
    }

    /// Call it before a bulk read, on a thread that may block.
    public void awaitTurn() {
        long waitMs = waitMs();
        if (waitMs > 0) LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(waitMs));
    }

    /// Brings [from, to) of a file into the page cache, one small piece in each turn. The kernel's own read-ahead asks
    /// for megabytes at once, behind which a commit would queue.
    public void load(Disk disk, Path file, long from, long to) throws IOException {
        for (long piece = from - from % PIECE_BYTES; piece < to; piece += PIECE_BYTES) {
            long end = Math.min(piece + PIECE_BYTES, to);
            if (disk.isCached(file, piece, end)) continue;
            awaitTurn();
            disk.prefetch(file, piece, piece + PIECE_BYTES);
        }
    }

    synchronized long waitMs() {
        long nowNs = clockNs.getAsLong();
        long bytesPerSecond = rate.bytesPerSecond(nowNs);
        if (bytesPerSecond == ReadRate.UNLIMITED) return 0;
        long nowMs = TimeUnit.NANOSECONDS.toMillis(nowNs);
        if (nowMs > countedMs) {
            long totalBytes = readBytes.getAsLong();
            if (nowMs - countedMs <= 2 * MAX_WAIT_MS) {
                long bytes = Math.min(totalBytes - countedBytes, bytesPerSecond * MAX_WAIT_MS / 1_000);
                limiter.take(bytes, countedMs);
                rate.onRead(bytes);
            }
            limiter.setRate(bytesPerSecond, nowMs);
            countedBytes = totalBytes;
            countedMs = nowMs;
        }
        if (!limiter.isUsedUp(nowMs)) return 0;
        rate.onLimited();
        return Math.min(limiter.usedUpForMs(nowMs), MAX_WAIT_MS);
    }
}
