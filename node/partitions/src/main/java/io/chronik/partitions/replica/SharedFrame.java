package io.chronik.partitions.replica;

import java.util.concurrent.atomic.AtomicInteger;

/// The reference-counted memory of one Fetch response while partitions append its records. The creator holds the
/// first reference, and the memory is freed when the last one is released.
final class SharedFrame {
    private final Runnable free;
    private final AtomicInteger holders = new AtomicInteger(1);

    SharedFrame(Runnable free) {
        this.free = free;
    }

    /// The caller must already hold a reference.
    void retain() {
        holders.incrementAndGet();
    }

    void release() {
        int left = holders.decrementAndGet();
        if (left < 0) throw new IllegalStateException("released more often than retained");
        if (left == 0) free.run();
    }
}
