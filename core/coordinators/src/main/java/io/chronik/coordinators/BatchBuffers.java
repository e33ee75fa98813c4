package io.chronik.coordinators;

/// Kafka's coordinator runtime keeps a buffer of at least 512 KiB for each partition that it has written to: 50 MiB for
/// groups and transactions together. A small heap cannot spare that, so there each batch gets a new buffer.
public final class BatchBuffers {
    private static final long SMALL_HEAP_BYTES = 400L << 20;

    private BatchBuffers() {}

    /// The size of the largest buffer that is kept; `usualBytes` unless the heap is small.
    public static int maxCachedBytes(int usualBytes) {
        return Runtime.getRuntime().maxMemory() < SMALL_HEAP_BYTES ? 0 : usualBytes;
    }
}
