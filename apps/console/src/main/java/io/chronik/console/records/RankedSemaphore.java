package io.chronik.console.records;

import io.chronik.http.protocol.Pause;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;

/// A semaphore that serves its waiters by rank, the lowest first. Thread-safe.
final class RankedSemaphore {
    private record Waiter(long rank, long arrival) {}

    private final PriorityQueue<Waiter> waiters =
            new PriorityQueue<>(Comparator.comparingLong(Waiter::rank).thenComparingLong(Waiter::arrival));
    private int free;
    private long arrivals;

    RankedSemaphore(int count) {
        free = count;
    }

    /// Returns false when no turn became free in time.
    synchronized boolean acquire(long rank, long timeoutNs) {
        Waiter waiter = new Waiter(rank, arrivals++);
        long startNs = System.nanoTime();
        waiters.add(waiter);
        try {
            while (free == 0 || !waiter.equals(waiters.peek())) {
                long leftNs = timeoutNs - (System.nanoTime() - startNs);
                if (leftNs <= 0) return false;
                TimeUnit.NANOSECONDS.timedWait(this, leftNs);
            }
            free--;
            return true;
        } catch (InterruptedException stopping) {
            throw Pause.interrupted();
        } finally {
            waiters.remove(waiter);
            notifyAll();
        }
    }

    /// Releases a turn and queues for the next in one step, so that no waiter of a higher rank slips in between.
    synchronized boolean requeue(long rank, long timeoutNs) {
        release();
        return acquire(rank, timeoutNs);
    }

    synchronized void release() {
        free++;
        notifyAll();
    }

    synchronized int waiting() {
        return waiters.size();
    }
}
