package io.chronik.links.fetch;

import io.chronik.links.source.SourceClient;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;

/// Bounds the memory of all links' responses on this node. The fetches in flight share one limit, and the responses
/// that wait for a busy partition have another of the same size. A batch that is larger than a fetch still arrives
/// whole. Thread-safe.
final class FetchBudget {
    private static final long LIMIT_BYTES =
            Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 32);
    private static final int MIN_FETCH_BYTES = 64 << 10;

    private final AtomicLong heldBytes = new AtomicLong();
    private final IntSupplier links;

    /// `links` counts the links that fetch.
    FetchBudget(IntSupplier links) {
        this.links = links;
    }

    /// The size of each fetch of a link that has one in flight to each of `brokers` brokers.
    int fetchBytes(int brokers) {
        return Math.clamp(
                LIMIT_BYTES / Math.max(1, brokers * links.getAsInt()), MIN_FETCH_BYTES, SourceClient.FETCH_BYTES);
    }

    boolean isExhausted() {
        return heldBytes.get() >= LIMIT_BYTES;
    }

    /// A response that several partitions append from. It is freed when its creator and each of them has released it.
    final class Lease {
        private final AtomicLong holders = new AtomicLong(1);
        private final long bytes;
        private final Runnable free;

        private Lease(long bytes, Runnable free) {
            this.bytes = bytes;
            this.free = free;
        }

        Lease retain() {
            holders.incrementAndGet();
            return this;
        }

        /// Any thread.
        void release() {
            if (holders.decrementAndGet() > 0) return;
            heldBytes.addAndGet(-bytes);
            free.run();
        }
    }

    Lease lease(long bytes, Runnable free) {
        heldBytes.addAndGet(bytes);
        return new Lease(bytes, free);
    }
}
