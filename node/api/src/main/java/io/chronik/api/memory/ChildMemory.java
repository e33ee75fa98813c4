package io.chronik.api.memory;

import io.chronik.api.memory.ProcessBudget.Admission;
import io.chronik.api.memory.ProcessBudget.Child;
import io.chronik.api.memory.ProcessBudget.Share;
import io.chronik.protocol.Failure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Hands out the children's part of a [ProcessBudget] in the order of arrival, and ends idle children to make room.
/// A child for which that part is too small borrows unused memory, and is killed when the others need it.
/// Thread-safe. Callbacks run under its monitor, so they must neither block nor lock.
public final class ChildMemory {
    private static final Logger LOG = LoggerFactory.getLogger(ChildMemory.class);
    private static final long MAX_WAIT_MS = 30_000;
    private static final long LOAN_CHECK_INTERVAL_MS = 25;

    private final ProcessBudget budget;
    private final LongFunction<OptionalLong> residentBytes;
    private final List<Reservation> granted = new ArrayList<>();

    /// The waiting reservations are at most the concurrent queries, the two writers of Parquet files and the search
    /// process.
    private final Deque<Reservation> waiting = new ArrayDeque<>();

    private boolean hasWarned;

    /// `residentBytes` measures the process with a pid.
    public ChildMemory(ProcessBudget budget, LongFunction<OptionalLong> residentBytes) {
        this.residentBytes = residentBytes;
        this.budget = budget;
        warnOfOvercommit();
    }

    public ProcessBudget budget() {
        return budget;
    }

    /// Close the result when the child has ended, or is not going to start.
    public synchronized Reservation request(Child child) {
        Reservation reservation = new Reservation(child);
        waiting.add(reservation);
        admit();
        return reservation;
    }

    /// Requests the memory, and waits for it.
    ///
    /// @throws Failure if it does not fit, or is not free within half a minute
    public Reservation reserve(Child child) {
        Reservation reservation = request(child);
        try {
            reservation.decided.get(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
            return reservation;
        } catch (ExecutionException | TimeoutException _) {
            reservation.close();
            throw new Failure(shortage(child));
        } catch (InterruptedException e) {
            reservation.close();
            Thread.currentThread().interrupt();
            throw new Failure("the node is shutting down", e);
        }
    }

    /// Why `child` cannot start now, as a clause.
    public synchronized String shortage(Child child) {
        return budget.shortage(child, shares());
    }

    public synchronized long reservedBytes(Child child) {
        return ProcessBudget.sum(
                shares().stream().filter(share -> share.child() == child).toList());
    }

    public synchronized long waitingCount(Child child) {
        return waiting.stream().filter(each -> each.child == child).count();
    }

    public synchronized Optional<String> overcommit() {
        return budget.overcommit(granted.stream()
                .filter(each -> !each.isLoan)
                .map(Reservation::share)
                .toList());
    }

    private void admit() {
        while (!waiting.isEmpty()) {
            Child child = waiting.element().child;
            Admission admission = budget.admit(child, shares());
            if (admission == Admission.WAIT) {
                evictFor(child);
                return;
            }
            Reservation next = waiting.remove();
            long sizeBytes = budget.sizeBytes(child, shares());
            next.isLoan = admission == Admission.BORROW;
            if (next.isLoan && unusedBytes() < sizeBytes) {
                next.decided.completeExceptionally(new Failure(shortage(child)));
            } else {
                next.sizeBytes = sizeBytes;
                granted.add(next);
                if (next.isLoan)
                    Thread.ofPlatform().daemon().name("chronik-memory-loan").start(() -> watch(next));
                warnOfOvercommit();
                next.decided.complete(true);
            }
        }
    }

    /// Nothing is unused where memory cannot be measured.
    private long unusedBytes() {
        long usedBytes = residentBytes.apply(ProcessHandle.current().pid()).orElse(budget.totalBytes());
        for (Reservation each : granted) {
            if (each.process != null)
                usedBytes += residentBytes.apply(each.process.pid()).orElse(0);
        }
        return budget.unusedBytes(usedBytes);
    }

    private void watch(Reservation loan) {
        while (check(loan)) LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOAN_CHECK_INTERVAL_MS));
    }

    /// Returns false once the loan is closed. The newest loan is taken back first.
    private synchronized boolean check(Reservation loan) {
        if (!granted.contains(loan)) return false;
        boolean isNewest =
                granted.stream().filter(each -> each.isLoan).toList().getLast().equals(loan);
        if (isNewest && loan.process != null && unusedBytes() < 0) {
            loan.process
                    .kill()
                    .accept("the node and its child processes had used up the memory budget of "
                            + (budget.totalBytes() >> 20) + " MiB (" + ProcessBudget.TOTAL + ")");
        }
        return true;
    }

    /// Ends one child at a time. An idle child of the same kind and size is left for its owner to reuse.
    private void evictFor(Child child) {
        if (granted.stream().anyMatch(each -> each.isEvicted)) return;
        long wantedBytes = budget.sizeBytes(child, shares());
        for (Reservation each : granted) {
            Runnable end = each.endIdleChild;
            if (end == null || (each.child == child && each.sizeBytes == wantedBytes)) continue;
            each.isEvicted = true;
            end.run();
            return;
        }
    }

    private void warnOfOvercommit() {
        if (hasWarned) return;
        overcommit().ifPresent(reason -> {
            hasWarned = true;
            LOG.atWarn().addKeyValue("reason", reason).log("the node can run out of memory");
        });
    }

    private List<Share> shares() {
        return granted.stream().map(Reservation::share).toList();
    }

    private record Started(long pid, Consumer<String> kill) {}

    /// The memory of one child, or its place in the queue.
    public final class Reservation implements AutoCloseable {
        private final Child child;
        private final CompletableFuture<Boolean> decided = new CompletableFuture<>();
        private volatile long sizeBytes;
        private @Nullable Runnable endIdleChild;
        private @Nullable Started process;
        private boolean isEvicted;
        private boolean isLoan;

        private Reservation(Child child) {
            this.child = child;
        }

        /// Completes when the memory is granted. Fails with a `Failure` if waiting would not help.
        public CompletableFuture<Boolean> decided() {
            return decided.copy();
        }

        /// 0 until it is granted.
        public long sizeBytes() {
            return sizeBytes;
        }

        private Share share() {
            return new Share(child, sizeBytes);
        }

        /// Names the process that uses this memory. `kill` gets the reason as a clause.
        public void onStarted(long pid, Consumer<String> kill) {
            synchronized (ChildMemory.this) {
                process = new Started(pid, kill);
            }
        }

        /// Until [#resume], `endChild` is called if another child needs the memory.
        public void onIdle(Runnable endChild) {
            synchronized (ChildMemory.this) {
                endIdleChild = endChild;
                admit();
            }
        }

        /// False if the child was ended while it was idle.
        public boolean resume() {
            synchronized (ChildMemory.this) {
                endIdleChild = null;
                return !isEvicted;
            }
        }

        @Override
        public void close() {
            synchronized (ChildMemory.this) {
                if (granted.remove(this) || waiting.remove(this)) admit();
            }
        }
    }
}
