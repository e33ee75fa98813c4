package io.chronik.iceberg.node;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.chronik.api.ServiceCluster;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.client.Impersonation;
import io.chronik.api.memory.ProcessBudget;
import io.chronik.host.lane.Interruptible;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.StoreCall;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.objectstore.ObjectStore;
import io.chronik.protocol.Failure;
import io.chronik.sql.process.EngineProcess;
import io.chronik.sql.process.EngineProcesses;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs jobs in the node's child, which starts with the first one and ends when it is idle. Thread-safe.
final class ChildJobs {
    private static final String MAIN_CLASS = "io.chronik.iceberg.child.IcebergChild";

    /// Bounds the child's heap.
    private static final int MAX_JOBS = 3;

    /// Jobs take turns with DuckDB, and a conversion has two databases.
    private static final int MAX_DATABASES = 2;

    /// The timeout for one step of a job, such as writing a file.
    private static final long TIMEOUT_MINUTES = 10;

    /// A new child keeps its memory this long, so that it does not start again for each job.
    private static final long MIN_TURN_NS = TimeUnit.SECONDS.toNanos(5);

    private final ServiceCluster cluster;
    private final EngineProcesses processes;
    private final StoreCall.Store store;
    private final Semaphore slots = new Semaphore(MAX_JOBS, true);
    private final AtomicLong lastJobId = new AtomicLong();

    // Guarded by this object's monitor.
    private @Nullable EngineProcess<ChildCall, ChildCall.Reply> child;
    private int running;
    private long lastUsedNs;
    private long startedNs;

    ChildJobs(ServiceCluster cluster, EngineProcesses processes, StoreCall.Store store) {
        this.cluster = cluster;
        this.processes = processes;
        this.store = store;
    }

    /// Blocks.
    ChildCall.Reply run(Job job) {
        slots.acquireUninterruptibly();
        try (JobRoom room = new JobRoom(processes.room(), job)) {
            try {
                return converse(enter(), job, room);
            } finally {
                leave();
            }
        } finally {
            slots.release();
        }
    }

    private ChildCall.Reply converse(EngineProcess<ChildCall, ChildCall.Reply> process, Job job, JobRoom room) {
        long jobId = lastJobId.incrementAndGet();
        ChildCall.Reply reply = send(
                process,
                new ChildCall.Start(
                        jobId,
                        ChildAccess.of(cluster.client(), Impersonation.OF_NODE),
                        processes.room().limit(process.limits(), MAX_DATABASES),
                        room.sizeBytes(),
                        job));
        RuntimeException failure = null;
        while (reply instanceof ChildCall.NeedsStore(StoreCall call)) {
            Optional<ObjectStore.Listing> result = Optional.empty();
            try {
                if (failure == null) {
                    room.onCall(call);
                    result = Optional.of(store.call(call));
                }
            } catch (RuntimeException e) {
                failure = e;
            }
            reply = send(process, new ChildCall.Continue(jobId, result));
        }
        if (failure != null) throw failure;
        if (reply instanceof ChildCall.Failed(String reason, boolean stopsTable))
            throw stopsTable ? new TableStopped(reason) : new Failure(reason);
        return reply;
    }

    private static ChildCall.Reply send(EngineProcess<ChildCall, ChildCall.Reply> process, ChildCall call) {
        try {
            return process.send(call)
                    .orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES)
                    .join();
        } catch (CompletionException e) {
            String reason = requireNonNullElse(requireNonNull(e.getCause()).getMessage(), "it stopped responding");
            process.kill(reason);
            throw new Failure("the process that writes tables has ended: " + reason, e);
        }
    }

    private synchronized EngineProcess<ChildCall, ChildCall.Reply> enter() {
        while (running > 0 && shouldYield()) Interruptible.await(this::wait);
        if (running++ == 0 && child != null && shouldYield()) child.onIdle();
        if (child == null || !child.resume()) {
            if (child != null) child.close();
            var started = processes.start(
                    MAIN_CLASS, ChildCall.PROTOCOL, cluster.memory().children().reserve(ProcessBudget.Child.TABLES));
            child = started;
            startedNs = System.nanoTime();
            Thread.startVirtualThread(() -> {
                while (isKept(started)) LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            });
        }
        return child;
    }

    private boolean shouldYield() {
        return System.nanoTime() - startedNs >= MIN_TURN_NS
                && Stream.of(ProcessBudget.Child.values())
                        .anyMatch(other -> cluster.memory().children().waitingCount(other) > 0);
    }

    private synchronized void leave() {
        running--;
        notifyAll();
        lastUsedNs = System.nanoTime();
    }

    /// Ends an idle child, or offers its memory to others.
    private synchronized boolean isKept(EngineProcess<ChildCall, ChildCall.Reply> process) {
        if (running > 0) return process.isAlive();
        long idleMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastUsedNs);
        if (idleMs >= cluster.node().config().settings().longNumber("chronik.sql.idle.ms")) process.kill("it was idle");
        else process.onIdle();
        return process.isAlive();
    }
}
