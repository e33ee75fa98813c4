package io.chronik.server.memory;

import io.chronik.admin.Failure;
import io.chronik.server.memory.ProcessBudget.Admission;
import io.chronik.server.memory.ProcessBudget.Child;
import io.chronik.server.memory.ProcessBudget.Share;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Hands out the children's part of a [ProcessBudget] in the order of arrival, and ends idle children to make room.
/// Thread-safe. Callbacks run under its monitor, so they must neither block nor lock.
public final class ChildMemory {
    private static final Logger LOG = LoggerFactory.getLogger(ChildMemory.class);
    private static final long MAX_WAIT_MS = 30_000;

    private final ProcessBudget budget;
    private final List<Reservation> granted = new ArrayList<>();

    /// At most the concurrent queries, the Parquet writer and the search process.
    private final Deque<Reservation> waiting = new ArrayDeque<>();

    private boolean hasWarned;

    ChildMemory(ProcessBudget budget) {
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

    synchronized Optional<String> overcommit() {
        return budget.overcommit(shares());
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
            if (admission == Admission.REJECT) {
                next.decided.completeExceptionally(new Failure(shortage(child)));
            } else {
                next.sizeBytes = budget.sizeBytes(child, shares());
                granted.add(next);
                warnOfOvercommit();
                next.decided.complete(true);
            }
        }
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
        return granted.stream()
                .map(each -> new Share(each.child, each.sizeBytes))
                .toList();
    }

    /// The memory of one child, or its place in the queue.
    public final class Reservation implements AutoCloseable {
        private final Child child;
        private final CompletableFuture<Boolean> decided = new CompletableFuture<>();
        private volatile long sizeBytes;
        private @Nullable Runnable endIdleChild;
        private boolean isEvicted;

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
