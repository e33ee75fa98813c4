package io.chronik.server.net.frame;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// The memory that request frames of all connections share. A grant is given while less than the limit is used, so the
/// limit is exceeded by at most one frame per event loop.
///
/// Unfinished frames could hold all of it and wait for each other. So when it is used up one frame, the *finisher*, may
/// go on without limit until it is released: somebody always makes progress, and at most one frame is on top.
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

    /// For one connection, whose event loop is `loop`: `retry` runs there when it is worth asking again.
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

    /// The place of one connection among those that wait for memory. On its event loop.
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

        /// Whoever was woken passes the turn on, used or not.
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

        /// Adds `more` bytes to this grant, or says no and changes nothing.
        boolean grow(int more) {
            if (!finisher && usedBytes.get() >= limitBytes) {
                if (!finisherTaken.compareAndSet(false, true)) return false;
                finisher = true;
            }
            take(more);
            return true;
        }

        /// Adds them even when there are no more.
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
