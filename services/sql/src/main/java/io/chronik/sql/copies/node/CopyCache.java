package io.chronik.sql.copies.node;

import io.chronik.sql.copies.disk.CacheStarts;
import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.copies.plan.CachePlanner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import org.apache.kafka.common.Uuid;

/// Keeps the local files of all topics within one limit, as [CachePlanner] decides. Only the copiers' thread changes
/// it.
final class CopyCache {
    private static final int MIN_FILES = 8;
    private static final long MIN_FILE_BYTES = 64 << 10;

    private final long limitBytes;
    private final CachePlanner planner;
    private final Map<Uuid, CachedTopic> topics = new TreeMap<>();

    private record CachedTopic(TopicFiles files, CacheStarts starts, IntToLongFunction stableOffset) {}

    private record CachedPartition(CachedTopic topic, int index) {}

    CopyCache(long limitBytes) {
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

    /// @param stableOffset of a partition, or 0 if it is unknown
    void add(Uuid topicId, TopicFiles files, CacheStarts starts, IntToLongFunction stableOffset) throws IOException {
        topics.put(topicId, new CachedTopic(files, starts, stableOffset));
        trim();
    }

    void retain(Set<Uuid> topicIds) {
        topics.keySet().retainAll(topicIds);
    }

    void trim() throws IOException {
        List<CachePlanner.Cached<CachedPartition>> partitions = new ArrayList<>();
        for (CachedTopic topic : topics.values()) {
            for (int index : topic.files().partitions())
                partitions.add(new CachePlanner.Cached<>(
                        new CachedPartition(topic, index),
                        topic.files().of(index),
                        topic.stableOffset().applyAsLong(index)));
        }
        for (var eviction : planner.evict(partitions)) {
            CachedPartition partition = eviction.partition();
            partition.topic().starts().raise(partition.index(), eviction.cacheStart());
            partition.topic().files().deleteIf(partition.index(), eviction.file()::equals);
        }
    }

    /// No topic has anything to write.
    void onIdle() {
        long usedBytes = topics.values().stream()
                .mapToLong(topic -> CachePlanner.sizeBytes(topic.files().all()))
                .sum();
        if (planner.shouldRefill(usedBytes))
            topics.values().forEach(topic -> topic.starts().forgetAll());
    }
}
