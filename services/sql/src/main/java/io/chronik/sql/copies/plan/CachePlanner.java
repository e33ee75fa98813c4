package io.chronik.sql.copies.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/// Decides which local files leave a node's cache, and when older records may enter it again. Not thread-safe.
///
/// An eviction raises its partition's *cache start*, the offset below which no missing file is written. Records are
/// thus not written and evicted in turns.
public final class CachePlanner {
    private final long limitBytes;
    /// The most that the idle cache has held since the last eviction or refill.
    private long peakBytes;

    /// @param files sorted by offset
    /// @param stableOffset 0 if it is unknown
    public record Cached<K>(K partition, List<CopyFile> files, long stableOffset) {}

    public record Eviction<K>(K partition, CopyFile file, long cacheStart) {}

    private record Rest<K>(Cached<K> cached, int firstIndex, long sizeBytes, long offsets) {}

    public CachePlanner(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /// Takes the oldest file of the largest partition until the rest fits, so a busy topic cannot displace a small one.
    public <K> List<Eviction<K>> evict(List<Cached<K>> partitions) {
        return evict(partitions, limitBytes);
    }

    /// Evicts until the rest has at most `keptBytes`, which must not be negative.
    public <K> List<Eviction<K>> evict(List<Cached<K>> partitions, long keptBytes) {
        PriorityQueue<Rest<K>> largest = new PriorityQueue<>(Comparator.comparingLong(rest -> -rest.sizeBytes()));
        long usedBytes = 0;
        for (Cached<K> cached : partitions) {
            long sizeBytes = sizeBytes(cached.files());
            long offsets =
                    cached.files().stream().mapToLong(CachePlanner::offsets).sum();
            largest.add(new Rest<>(cached, 0, sizeBytes, offsets));
            usedBytes += sizeBytes;
        }
        List<Eviction<K>> evictions = new ArrayList<>();
        while (usedBytes > keptBytes) {
            Rest<K> rest = largest.remove();
            Cached<K> cached = rest.cached();
            CopyFile file = cached.files().get(rest.firstIndex());
            // Of a backlog, only as many offsets are copied as the partition has now.
            long cacheStart = Math.max(file.end(), cached.stableOffset() - rest.offsets());
            evictions.add(new Eviction<>(cached.partition(), file, cacheStart));
            largest.add(new Rest<>(
                    cached,
                    rest.firstIndex() + 1,
                    rest.sizeBytes() - file.sizeBytes(),
                    rest.offsets() - offsets(file)));
            usedBytes -= file.sizeBytes();
            peakBytes = 0;
        }
        return evictions;
    }

    /// Call it when nothing is left to write. Returns whether the cache starts should be forgotten, because something
    /// other than an eviction has freed over a quarter of the cache.
    public boolean shouldRefill(long usedBytes) {
        boolean hasRoom = peakBytes - usedBytes > limitBytes / 4;
        peakBytes = hasRoom ? 0 : Math.max(peakBytes, usedBytes);
        return hasRoom;
    }

    public static long sizeBytes(List<CopyFile> files) {
        return files.stream().mapToLong(CopyFile::sizeBytes).sum();
    }

    private static long offsets(CopyFile file) {
        return file.end() - file.start();
    }
}
