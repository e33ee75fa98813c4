package io.chronik.sql.table.scan;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.protocol.Failure;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The fetches of one query: counts them, cancels them, and remembers why one failed. Thread-safe.
public final class LogReads {
    private static final Executor FETCHERS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("read-ahead").factory());

    private final TopicSource source;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicReference<@Nullable Failure> failure = new AtomicReference<>();

    // Guarded by this object's monitor.
    private final Set<Thread> waiting = new HashSet<>();
    private boolean isCancelled;
    private boolean isStopped;

    public LogReads(TopicSource source) {
        this.source = source;
    }

    /// Calls the source so that [#cancel] ends the wait.
    public <T> T call(Function<TopicSource, T> request) {
        enter();
        try {
            return request.apply(source);
        } finally {
            leave();
        }
    }

    CommittedRecords read(ScannedTopic topic, PartitionRange range, long maxBytes) {
        CommittedRecords cursor = call(_ -> source.read(topic, range, (int) Math.max(1, maxBytes)));
        bytes.addAndGet(cursor.sizeBytes());
        return cursor;
    }

    /// Reads on another thread.
    public Future<CommittedRecords> readAhead(ScannedTopic topic, PartitionRange range, long maxBytes) {
        FutureTask<CommittedRecords> response = new FutureTask<>(() -> read(topic, range, maxBytes));
        FETCHERS.execute(response);
        return response;
    }

    /// Fails as [#read] would.
    public CommittedRecords await(Future<CommittedRecords> response) {
        try {
            return response.get();
        } catch (InterruptedException e) {
            response.cancel(true);
            throw new Failure("The query was cancelled.", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }

    public long bytes() {
        return bytes.get();
    }

    /// The query cannot succeed any more, so the other threads stop waiting too.
    void fail(Failure cause) {
        failure.compareAndSet(null, cause);
        stop();
    }

    /// Allows reads again after a failure, unless the query was cancelled. Call it when no scan is running.
    public synchronized void recover() {
        failure.set(null);
        isStopped = isCancelled;
    }

    public Optional<Failure> failure() {
        return Optional.ofNullable(failure.get());
    }

    public synchronized void cancel() {
        isCancelled = true;
        stop();
    }

    private synchronized void stop() {
        isStopped = true;
        waiting.forEach(Thread::interrupt);
    }

    private synchronized void enter() {
        if (isStopped) throw new Failure("The query was cancelled.", new CancellationException());
        waiting.add(Thread.currentThread());
    }

    private synchronized void leave() {
        waiting.remove(Thread.currentThread());
        if (isStopped) {
            // The thread outlives the query.
            var _ = Thread.interrupted();
        }
    }
}
