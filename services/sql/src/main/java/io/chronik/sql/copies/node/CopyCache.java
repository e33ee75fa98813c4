package io.chronik.sql.copies.node;

import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.Writer;
import io.chronik.sql.copies.disk.CacheStarts;
import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.copies.plan.CachePlanner;
import io.chronik.sql.process.OwnFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import org.apache.kafka.common.Uuid;

/// Keeps the local files of all topics within one limit, as [CachePlanner] decides, and within the disk's room for
/// caches. Thread-safe; its monitor is never held during a write or an upload.
final class CopyCache {
    private static final int MIN_FILES = 8;
    private static final long MIN_FILE_BYTES = 64 << 10;

    /// A file has the raw values and their columns, so it can be larger than its part of the log.
    static final int FILE_BYTES_PER_LOG_BYTE = 3;

    private final long limitBytes;
    private final DiskSpace space;
    private final CachePlanner planner;
    private final Map<Uuid, CachedTopic> topics = new TreeMap<>();

    private record CachedTopic(TopicFiles files, CacheStarts starts, IntToLongFunction stableOffset) {}

    private record CachedPartition(CachedTopic topic, int index) {}

    CopyCache(long limitBytes, DiskSpace space) {
        this.space = space;
        this.limitBytes = limitBytes;
        planner = new CachePlanner(limitBytes);
    }

    long limitBytes() {
        return limitBytes;
    }

    /// How much of the log may go into one file, so that an eviction does not empty a small cache.
    long maxFileBytes() {
        return Math.max(MIN_FILE_BYTES, limitBytes / MIN_FILES);
    }

    /// Whether a file with this much of the log may be added.
    boolean hasRoomFor(long logBytes) {
        return space.roomBytes(Writer.CACHE) >= FILE_BYTES_PER_LOG_BYTE * logBytes;
    }

    /// @param stableOffset of a partition, or 0 if it is unknown
    synchronized void add(Uuid topicId, TopicFiles files, CacheStarts starts, IntToLongFunction stableOffset)
            throws IOException {
        topics.put(topicId, new CachedTopic(files, starts, stableOffset));
        trim();
    }

    synchronized void retain(Set<Uuid> topicIds) {
        topics.keySet().retainAll(topicIds);
    }

    synchronized Set<Uuid> topicIds() {
        return Set.copyOf(topics.keySet());
    }

    synchronized void trim() throws IOException {
        for (var eviction : planner.evict(partitions())) {
            CachedPartition partition = eviction.partition();
            partition.topic().starts().raise(partition.index(), eviction.cacheStart());
            partition.topic().files().deleteIf(partition.index(), eviction.file()::equals);
        }
    }

    /// Evicts files until `bytes` are free, for a disk that is short. Those that a query is reading stay.
    synchronized void free(long bytes) throws IOException {
        long freedBytes = 0;
        for (var eviction : planner.evict(partitions(), 0)) {
            if (freedBytes >= bytes) break;
            CachedTopic topic = eviction.partition().topic();
            int index = eviction.partition().index();
            Path path = topic.files().path(index, eviction.file());
            if (!OwnFiles.isUnshared(path)) continue;
            topic.starts().raiseForRoom(index, eviction.cacheStart());
            topic.files().deleteIf(index, eviction.file()::equals);
            freedBytes += eviction.file().sizeBytes();
        }
    }

    private List<CachePlanner.Cached<CachedPartition>> partitions() {
        List<CachePlanner.Cached<CachedPartition>> partitions = new ArrayList<>();
        for (CachedTopic topic : topics.values()) {
            for (int index : topic.files().partitions())
                partitions.add(new CachePlanner.Cached<>(
                        new CachedPartition(topic, index),
                        topic.files().of(index),
                        topic.stableOffset().applyAsLong(index)));
        }
        return partitions;
    }

    /// No topic has anything to write.
    synchronized void onIdle() {
        long usedBytes = topics.values().stream()
                .mapToLong(topic -> CachePlanner.sizeBytes(topic.files().all()))
                .sum();
        if (planner.shouldRefill(usedBytes))
            topics.values().forEach(topic -> topic.starts().forgetAll());
    }
}
