package io.chronik.sql.node;

import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.RunningQuery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Hands pages from the thread that runs a query to its reader, one at a time. Thread-safe.
final class PageSlot implements RunningQuery {
    static final SqlError CANCELLED = new SqlError(SqlError.Kind.CANCELLED, "the query was cancelled");

    private final long startNs = System.nanoTime();
    private final CompletableFuture<SqlError> stopped = new CompletableFuture<>();

    // Guarded by this object's monitor.
    private @Nullable SqlPage unread;
    private SqlPage progress =
            new SqlPage(List.of(), List.of(), new byte[0], SqlStats.NONE, false, false, Optional.empty());

    long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }

    /// Completes when the query is [stopped][#stop].
    CompletableFuture<SqlError> stopped() {
        return stopped;
    }

    /// Call it only when the slot is empty.
    synchronized void put(SqlPage page) {
        progress = new SqlPage(
                page.columns(),
                page.parameterTypes(),
                new byte[0],
                page.stats(),
                page.isLast(),
                page.isTruncated(),
                page.error());
        if (stopped.isDone() || (page.data().length == 0 && !page.isLast())) return;
        unread = page;
        notifyAll();
    }

    /// False if the reader has not taken the page within `waitMs`.
    synchronized boolean awaitEmpty(long waitMs) {
        await(() -> unread == null, waitMs);
        return unread == null;
    }

    /// The reader gets `error` instead of any further page. Only the first call has an effect.
    synchronized void stop(SqlError error) {
        stopped.complete(error);
        unread = null;
        notifyAll();
    }

    synchronized int unreadBytes() {
        return unread == null ? 0 : unread.data().length;
    }

    /// Whether the reader has nothing more to get but an error.
    synchronized boolean isOver() {
        return stopped.isDone() || (progress.isLast() && unread == null);
    }

    synchronized SqlStats stats() {
        SqlStats last = progress.stats();
        return new SqlStats(
                elapsedMs(),
                last.offsetsPlanned(),
                last.offsetsDone(),
                last.recordsRead(),
                last.bytesRead(),
                last.parquetRecords(),
                last.topics());
    }

    @Override
    public synchronized SqlPage next(Duration wait) {
        await(() -> unread != null || progress.isLast() || stopped.isDone(), wait.toMillis());
        if (stopped.isDone()) return SqlPage.failed(stopped.join(), stats());
        SqlPage page = unread != null ? unread : progress;
        unread = null;
        notifyAll();
        return new SqlPage(
                page.columns(),
                page.parameterTypes(),
                page.data(),
                stats(),
                page.isLast(),
                page.isTruncated(),
                page.error());
    }

    @Override
    public void close() {
        stop(CANCELLED);
    }

    private synchronized void await(BooleanSupplier condition, long waitMs) {
        long sinceMs = elapsedMs();
        try {
            for (long leftMs = waitMs;
                    leftMs > 0 && !condition.getAsBoolean();
                    leftMs = waitMs - (elapsedMs() - sinceMs)) wait(leftMs);
        } catch (InterruptedException _) {
            close();
            Thread.currentThread().interrupt();
        }
    }
}
