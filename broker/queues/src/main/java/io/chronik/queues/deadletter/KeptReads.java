package io.chronik.queues.deadletter;

import io.chronik.base.MemoryPool;
import java.util.concurrent.atomic.AtomicLong;

/// The part of the queues' memory that holds records between a read and a fetch. Thread-safe.
public final class KeptReads {
    private final MemoryPool pool;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong unsentBytes = new AtomicLong();

    public KeptReads(MemoryPool pool) {
        this.pool = pool;
    }

    /// Negative `bytes` are freed.
    public void add(long bytes) {
        if (bytes == 0) return;
        usedBytes.addAndGet(bytes);
        pool.add(bytes);
    }

    /// Whether a read must be dropped unless a fetch waits for it. What the caller has added does not count, so a
    /// record of any size can be kept.
    public boolean isFull(long ownBytes) {
        return usedBytes.get() - ownBytes > pool.limit().bytes() / 4;
    }

    /// The bytes of a response, until it has been sent. They are not in the pool, where a consumer that does not read
    /// would take the memory of other groups.
    public void addUnsent(long bytes) {
        unsentBytes.addAndGet(bytes);
    }

    public boolean hasTooMuchUnsent() {
        return unsentBytes.get() > pool.limit().bytes() / 2;
    }
}
