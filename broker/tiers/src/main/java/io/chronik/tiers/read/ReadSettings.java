package io.chronik.tiers.read;

import java.util.function.LongSupplier;

/// The sizes and times of reads from the object store.
///
/// @param cacheBytes limits the blocks that are in memory or being downloaded. One block always fits.
/// @param indexCacheBytes limits the indexes of segments that have no block in the cache
/// @param requestBytes read-ahead asks for about this much with one request
/// @param readAheadBytes the most that is downloaded ahead of one reader
/// @param maxRequests in flight at once
/// @param protectMs how long a downloaded block waits for its reader before it can be evicted
/// @param retryMs how long a failure is remembered before the object is requested again
/// @param maxBytesPerSecond the current limit on downloads
public record ReadSettings(
        long cacheBytes,
        long indexCacheBytes,
        int requestBytes,
        long readAheadBytes,
        int maxRequests,
        long protectMs,
        long retryMs,
        LongSupplier maxBytesPerSecond) {
    private static final long MAX_DEFAULT_CACHE_BYTES = 256L << 20;

    /// Divides `totalBytes` between blocks and indexes.
    public static ReadSettings of(long totalBytes, LongSupplier maxBytesPerSecond) {
        long indexBytes = totalBytes / 8;
        return new ReadSettings(
                totalBytes - indexBytes, indexBytes, 8 << 20, 32 << 20, 64, 5_000, 2_000, maxBytesPerSecond);
    }

    /// The cache saves waiting for the store, and seldom a second download, so a larger heap gains little from more.
    public static long defaultCacheBytes(long heapBytes) {
        return Math.min(MAX_DEFAULT_CACHE_BYTES, heapBytes / 16);
    }

    /// How often a read that no download will wake is tried again.
    long pollMs() {
        return Math.max(1, protectMs / 50);
    }

    /// How long a response that its peer does not read keeps its blocks from readers that wait.
    long holdMs() {
        return protectMs / 5;
    }

    /// What nobody has asked for in this time is dropped.
    long idleMs() {
        return 6 * protectMs;
    }
}
