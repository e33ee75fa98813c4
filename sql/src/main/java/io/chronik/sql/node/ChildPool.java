package io.chronik.sql.node;

import io.chronik.admin.sql.SqlPage;
import io.chronik.base.Lane;
import io.chronik.sql.process.EngineProcess;
import io.chronik.sql.process.EngineProcesses;
import io.chronik.sql.protocol.QueryCall;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The children that run queries. Each serves one query at a time, in the order of arrival, and ends when it has
/// been idle for a while. Thread-safe.
final class ChildPool {
    private static final String MAIN_CLASS = "io.chronik.sql.child.SqlChild";

    /// How long a query waits for a child that is ending another query. A new child takes longer to start.
    private static final long REUSE_WAIT_MS = 500;

    private final EngineProcesses processes;
    private final Lane timers;
    private final int size;
    private final long idleMs;

    // Guarded by this object's monitor.
    private final Deque<Idle> idle = new ArrayDeque<>();
    private final Deque<Turn> waiting = new ArrayDeque<>();
    private int busy;
    private int ending;

    /// A place in the queue.
    static final class Turn extends CompletableFuture<Boolean> {}

    private record Idle(EngineProcess<QueryCall, SqlPage> child, Lane.Timer timer) {}

    ChildPool(EngineProcesses processes, Lane timers, int size, long idleMs) {
        this.processes = processes;
        this.timers = timers;
        this.size = size;
        this.idleMs = idleMs;
    }

    /// Completes when it is the caller's turn. Pass the result to [#leave] in any case.
    synchronized Turn enter() {
        Turn turn = new Turn();
        waiting.add(turn);
        admit();
        return turn;
    }

    synchronized void leave(Turn turn) {
        if (!waiting.remove(turn)) busy--;
        admit();
    }

    private void admit() {
        for (; busy < size && !waiting.isEmpty(); busy++) waiting.remove().complete(true);
    }

    /// The child that was used last, whose code is compiled, or a new one.
    ///
    /// @throws Failure if none can be started
    EngineProcess<QueryCall, SqlPage> take() {
        return takeIdle().orElseGet(() -> processes.start(MAIN_CLASS, QueryCall.PROTOCOL));
    }

    private synchronized Optional<EngineProcess<QueryCall, SqlPage>> takeIdle() {
        awaitEnding();
        for (Idle next = idle.poll(); next != null; next = idle.poll()) {
            next.timer().cancel();
            if (next.child().isAlive()) return Optional.of(next.child());
        }
        return Optional.empty();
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
        idle.push(new Idle(child, timers.after(idleMs, () -> retire(child))));
    }

    private synchronized void retire(EngineProcess<QueryCall, SqlPage> child) {
        if (idle.removeIf(each -> each.child().equals(child))) child.kill("it was idle");
    }

    synchronized int busyCount() {
        return busy;
    }

    synchronized int waitingCount() {
        return waiting.size();
    }
}
