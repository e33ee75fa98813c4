package io.chronik.net.frame;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// The memory that the request frames of all connections share. A grant is given while usage is below the limit, so
/// the limit is exceeded by at most one frame per event loop.
///
/// Incomplete frames could hold the whole budget and deadlock. To prevent that, one frame, the *finisher*, may grow
/// beyond an exhausted budget until it is released. So one connection always makes progress, at the cost of at most
/// one extra frame.
public final class MemoryBudget {
    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicBoolean finisherTaken = new AtomicBoolean();
    /// Bounded by the number of connections: each waits at most once.
    private final Queue<Turn> waiting = new ConcurrentLinkedQueue<>();

    public MemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    Grant newGrant() {
        return new Grant();
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /// Creates the queue entry of one connection. `retry` runs on its event loop, `loop`, when memory may be
    /// available.
    public Turn newTurn(Executor loop, Runnable retry) {
        return new Turn(loop, retry);
    }

    private void wakeOne() {
        Turn next = hasRoom() ? waiting.poll() : null;
        if (next != null) next.loop.execute(next);
    }

    private boolean hasRoom() {
        return usedBytes.get() < limitBytes || !finisherTaken.get();
    }

    /// The entry of one connection in the queue for memory. Used on its event loop.
    public final class Turn implements Runnable {
        private final Executor loop;
        private final Runnable retry;
        private boolean queued;

        private Turn(Executor loop, Runnable retry) {
            this.loop = loop;
            this.retry = retry;
        }

        public void await() {
            if (queued) return;
            queued = true;
            waiting.add(this);
            wakeOne();
        }

        /// Wakes the next connection, whether or not this one took memory.
        @Override
        public void run() {
            queued = false;
            retry.run();
            wakeOne();
        }
    }

    /// The share of one frame. Owned by the frame, released once.
    final class Grant {
        private int bytes;
        private boolean finisher;

        /// Adds `more` bytes to this grant, or returns false and changes nothing.
        boolean grow(int more) {
            if (!finisher && usedBytes.get() >= limitBytes) {
                if (!finisherTaken.compareAndSet(false, true)) return false;
                finisher = true;
            }
            take(more);
            return true;
        }

        /// Adds the bytes even when the budget is exhausted.
        void take(int more) {
            usedBytes.addAndGet(more);
            bytes += more;
        }

        void release() {
            usedBytes.addAndGet(-bytes);
            bytes = 0;
            if (finisher) finisherTaken.set(false);
            finisher = false;
            if (!waiting.isEmpty()) wakeOne();
        }
    }
}
