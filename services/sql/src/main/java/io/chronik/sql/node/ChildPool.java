package io.chronik.sql.node;

import io.chronik.api.memory.ChildMemory;
import io.chronik.api.memory.ChildMemory.Reservation;
import io.chronik.api.memory.ProcessBudget.Child;
import io.chronik.base.Lane;
import io.chronik.host.lane.FairQueue;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.process.EngineProcess;
import io.chronik.sql.process.EngineProcesses;
import io.chronik.sql.protocol.QueryCall;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// The children that run queries. Each serves one query at a time, and ends when it has
/// been idle for a while, or when another child needs its memory. Thread-safe.
final class ChildPool {
    private static final String MAIN_CLASS = "io.chronik.sql.child.SqlChild";

    /// How long a query waits for a child that is ending another query. A new child takes longer to start.
    private static final long REUSE_WAIT_MS = 500;

    private final EngineProcesses processes;
    private final ChildMemory memory;
    private final Lane timers;
    private final FairQueue queue;
    private final long idleMs;

    // Guarded by this object's monitor.
    private final Deque<Idle> idle = new ArrayDeque<>();
    private final Deque<Claim> claims = new ArrayDeque<>();
    private int ending;

    private record Idle(EngineProcess<QueryCall, SqlPage> child, Lane.Timer timer) {}

    /// A query that has its turn, and waits for the memory of a new child or for another query's child.
    private record Claim(Reservation reservation, CompletableFuture<EngineProcess<QueryCall, SqlPage>> reused) {}

    ChildPool(EngineProcesses processes, ChildMemory memory, Lane timers, int size, long idleMs) {
        this.processes = processes;
        this.memory = memory;
        this.timers = timers;
        queue = new FairQueue(size, Integer.MAX_VALUE);
        this.idleMs = idleMs;
    }

    /// A query needs its turn before it takes a child.
    FairQueue queue() {
        return queue;
    }

    /// The child that was used last, whose code is compiled, or a new one. Empty if there is no memory for one.
    ///
    /// @param await waits for its argument, and returns false if the query has ended first
    /// @throws Failure if none can be started
    Optional<EngineProcess<QueryCall, SqlPage>> take(Predicate<CompletableFuture<?>> await) {
        Claim claim;
        synchronized (this) {
            awaitEnding();
            for (Idle next = idle.poll(); next != null; next = idle.poll()) {
                next.timer().cancel();
                if (next.child().resume()) return Optional.of(next.child());
            }
            claim = new Claim(memory.request(Child.QUERY), new CompletableFuture<>());
            claims.add(claim);
        }
        boolean isWanted = await.test(CompletableFuture.anyOf(claim.reservation.decided(), claim.reused));
        synchronized (this) {
            if (!claims.remove(claim)) return Optional.of(claim.reused.resultNow());
        }
        if (isWanted && claim.reservation.sizeBytes() > 0)
            return Optional.of(processes.start(MAIN_CLASS, QueryCall.PROTOCOL, claim.reservation));
        claim.reservation.close();
        return Optional.empty();
    }

    /// Why no child can start now, as a clause.
    String shortage() {
        return memory.shortage(Child.QUERY);
    }

    private synchronized void awaitEnding() {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(REUSE_WAIT_MS);
        try {
            while (idle.isEmpty() && ending > 0 && deadlineNs - System.nanoTime() > 0)
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Announces that a child will be free in a moment. A client sends its next query as soon as it has the last
    /// page, and that query should not start another child. Call [#onReleased] afterwards.
    synchronized void onLastPage() {
        ending++;
    }

    synchronized void onReleased() {
        ending--;
        notifyAll();
    }

    synchronized void putBack(EngineProcess<QueryCall, SqlPage> child) {
        child.onIdle();
        if (claims.isEmpty()) {
            idle.push(new Idle(child, timers.after(idleMs, () -> retire(child))));
        } else if (child.resume()) {
            Claim next = claims.remove();
            next.reservation.close();
            next.reused.complete(child);
        }
    }

    private synchronized void retire(EngineProcess<QueryCall, SqlPage> child) {
        if (idle.removeIf(each -> each.child().equals(child))) child.kill("it was idle");
    }

    synchronized int busyCount() {
        return queue.runningCount() - claims.size();
    }

    synchronized int waitingCount() {
        return queue.waitingCount() + claims.size();
    }
}
