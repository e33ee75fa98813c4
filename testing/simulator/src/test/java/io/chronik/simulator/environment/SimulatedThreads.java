package io.chronik.simulator.environment;

import static java.util.Objects.requireNonNull;

import io.chronik.simulator.oracle.SimulationFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Runs product code that blocks. Each task has a real thread, which runs only while the simulation's thread waits for
/// it, so a seed stays deterministic. A task may block only on a future from [#blocking]. It has the normal caps.
public final class SimulatedThreads implements AutoCloseable {
    private final Semaphore simulationTurn = new Semaphore(0);
    private final List<Task> tasks = new ArrayList<>();
    private @Nullable Task current;
    private boolean isClosed;

    /// The tasks stall while `process` is paused, and never continue after its end.
    public Executor of(SimulatedProcess process) {
        return work -> process.afterUs(0, () -> {
            Task task = new Task(process);
            tasks.add(task);
            Thread.ofPlatform().daemon().start(() -> task.run(work));
            task.resume();
        });
    }

    /// The same result. A task can wait for it, and for the futures that are derived from it.
    public <T> CompletableFuture<T> blocking(CompletableFuture<T> plain) {
        Blocking<T> blocking = new Blocking<>();
        var _ = plain.whenComplete((result, failure) -> {
            if (failure == null) blocking.complete(result);
            else blocking.completeExceptionally(failure);
        });
        return blocking;
    }

    /// Ends the threads that still wait.
    @Override
    public void close() {
        isClosed = true;
        List.copyOf(tasks).forEach(Task::resume);
    }

    private final class Task {
        private final SimulatedProcess process;
        private final Semaphore turn = new Semaphore(0);
        private @Nullable Throwable failure;

        Task(SimulatedProcess process) {
            this.process = process;
        }

        void run(Runnable work) {
            turn.acquireUninterruptibly();
            try {
                work.run();
            } catch (RuntimeException | Error thrown) {
                failure = thrown;
            }
            tasks.remove(this);
            handBack();
        }

        /// On the simulation's thread. Returns when the task blocks or ends.
        void resume() {
            current = this;
            turn.release();
            simulationTurn.acquireUninterruptibly();
            current = null;
            if (failure != null && !isClosed) throw new IllegalStateException("a thread fails: " + failure, failure);
        }

        void await(CompletableFuture<?> future) {
            if (!isClosed) {
                var _ = future.whenComplete((_, _) -> process.afterUs(0, this::resume));
                handBack();
                turn.acquireUninterruptibly();
            }
            if (isClosed) throw new Ended();
        }

        private void handBack() {
            if (SimulationFailure.FIRST.get() != null) failure = SimulationFailure.FIRST.get();
            simulationTurn.release();
        }
    }

    private final class Blocking<T> extends CompletableFuture<T> {
        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new Blocking<>();
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            if (!isDone()) requireNonNull(current).await(this);
            return super.get();
        }

        @Override
        public T join() {
            if (!isDone()) requireNonNull(current).await(this);
            return super.join();
        }
    }

    /// Unwinds a task at the end of the seed. The product catches no `Error`.
    private static final class Ended extends Error {
        private static final long serialVersionUID = 1L;
    }
}
