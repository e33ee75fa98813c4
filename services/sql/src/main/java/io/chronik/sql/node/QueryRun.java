package io.chronik.sql.node;

import io.chronik.api.child.ChildEnded;
import io.chronik.host.lane.FairQueue;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.process.EngineProcess;
import io.chronik.sql.process.EngineProcesses;
import io.chronik.sql.protocol.QueryCall;
import io.chronik.sql.protocol.QueryLimits;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Takes one query from the queue through a child to its reader. It blocks, so it has a thread of its own.
final class QueryRun {
    /// How long a child may take to end a query before it is killed.
    private static final long GRACE_MS = 2_000;

    /// A last page above this size has a large row. Its query keeps its turn until the page is read, or else every
    /// query of the queue could leave one in the heap.
    private static final int LARGE_PAGE_BYTES = 1_200_000;

    private final ChildPool pool;
    private final PageSlot slot;
    private final long timeoutMs;
    private final long unreadTimeoutMs;

    /// The request that the child has not answered yet, if any.
    private CompletableFuture<?> pending = CompletableFuture.completedFuture(true);

    private boolean hasLastPage;

    QueryRun(ChildPool pool, PageSlot slot, long timeoutMs, long unreadTimeoutMs) {
        this.pool = pool;
        this.slot = slot;
        this.timeoutMs = timeoutMs;
        this.unreadTimeoutMs = unreadTimeoutMs;
    }

    /// Returns the query's error, if any, when its child is free again. `start` is called when the query's turn has
    /// come, because the node's keys may change meanwhile.
    Optional<SqlError> run(FairQueue.Turn turn, Function<QueryLimits, QueryCall> start) {
        try {
            if (!await(turn, " in the queue, behind other queries (chronik.sql.max.concurrent.queries)"))
                return stopped();
            if (!turn.join()) {
                slot.stop(NodeQueries.DISPLACED);
                return stopped();
            }
            var taken = pool.take(memory -> await(memory, " in the queue, where " + pool.shortage()));
            if (taken.isEmpty()) {
                slot.stop(new SqlError(SqlError.Kind.OUT_OF_MEMORY, pool.shortage()));
                return stopped();
            }
            EngineProcess<QueryCall, SqlPage> child = taken.get();
            try {
                return readPages(child, start.apply(child.limits()));
            } finally {
                release(child);
            }
        } catch (Failure e) {
            slot.stop(new SqlError(SqlError.Kind.ENGINE, String.valueOf(e.getMessage())));
            return stopped();
        } finally {
            if (hasLastPage) pool.onReleased();
            if (slot.unreadBytes() > LARGE_PAGE_BYTES) awaitReader();
            pool.queue().leave(turn);
        }
    }

    private Optional<SqlError> readPages(EngineProcess<QueryCall, SqlPage> child, QueryCall start) {
        for (QueryCall call = start; !slot.stopped().isDone(); call = new QueryCall.Next()) {
            CompletableFuture<SqlPage> response = child.send(call);
            pending = response;
            if (!await(response, "")) break;
            if (response.isCompletedExceptionally()) {
                slot.stop(errorOf(response.exceptionNow(), child));
                break;
            }
            SqlPage page = response.resultNow();
            hasLastPage = page.isLast();
            if (hasLastPage) pool.onLastPage();
            slot.put(page);
            if (hasLastPage) return page.error();
            if (!slot.awaitEmpty(Math.min(unreadTimeoutMs, leftMs())))
                slot.stop(leftMs() <= 0 ? timeout("") : unread());
        }
        return stopped();
    }

    /// Drops the last page if its reader does not come for it.
    void awaitReader() {
        if (!slot.awaitEmpty(unreadTimeoutMs)) slot.stop(unread());
    }

    /// False if the query was stopped or timed out first.
    private boolean await(CompletableFuture<?> event, String where) {
        // Not `anyOf`, which would leave a callback on the long-lived future for each page.
        while (!slot.stopped().isDone()) {
            if (leftMs() <= 0) slot.stop(timeout(where));
            else if (completesWithin(event, Math.min(leftMs(), QueryCall.WAIT.toMillis()))) return true;
        }
        return false;
    }

    private void release(EngineProcess<QueryCall, SqlPage> child) {
        if (!endsQuery(child)) child.kill("it did not end a query in time");
        else if (child.isBloated()) child.kill("it kept too much memory");
        if (child.isAlive()) pool.putBack(child);
        else child.close();
    }

    /// Waits for the pending request first, because a child handles requests in any order.
    private boolean endsQuery(EngineProcess<QueryCall, SqlPage> child) {
        if (!completesWithin(pending, GRACE_MS) || pending.isCompletedExceptionally()) return false;
        CompletableFuture<SqlPage> ended = child.send(new QueryCall.End());
        return completesWithin(ended, GRACE_MS) && !ended.isCompletedExceptionally();
    }

    private static boolean completesWithin(CompletableFuture<?> event, long waitMs) {
        var _ = AdminResults.find(event, waitMs);
        return event.isDone();
    }

    private long leftMs() {
        return timeoutMs - slot.elapsedMs();
    }

    private Optional<SqlError> stopped() {
        return Optional.of(slot.stopped().join());
    }

    private SqlError timeout(String where) {
        return new SqlError(
                SqlError.Kind.TIMEOUT,
                "the query timed out after " + timeoutMs + " ms" + where + "; the longest allowed time is set by "
                        + NodeQueries.TIMEOUT);
    }

    private SqlError unread() {
        return new SqlError(
                SqlError.Kind.CANCELLED,
                "the query was cancelled, because its result was not read for " + unreadTimeoutMs + " ms ("
                        + NodeQueries.UNREAD_TIMEOUT + ")");
    }

    private static SqlError errorOf(Throwable failure, EngineProcess<?, ?> child) {
        if (child.ranOutOfMemory())
            return new SqlError(
                    SqlError.Kind.OUT_OF_MEMORY,
                    "the query ran out of memory, and its process was ended: " + failure.getMessage()
                            + "; make the query smaller, or raise " + EngineProcesses.MEMORY);
        String subject = failure instanceof ChildEnded ? "the query's process ended: " : "the query failed: ";
        return new SqlError(SqlError.Kind.ENGINE, subject + failure.getMessage());
    }
}
