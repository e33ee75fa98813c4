package io.chronik.admin.link.verify;

import io.chronik.admin.link.verify.RecordDigest.Visibility;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/// A cluster with one partition, which returns two records at a time.
final class MemoryCluster implements ClusterReader {
    static final String TOPIC = "orders";

    final TreeMap<Long, RecordDigest> log = new TreeMap<>();
    final Map<String, String> settings = new HashMap<>(Map.of("cleanup.policy", "delete"));
    final Map<String, Group> groups = new HashMap<>();
    long start;
    long end;
    long unstable;
    /// Runs between the lookups of the end offset and the last stable offset.
    Runnable meanwhile = () -> {};

    /// Appends a record for each key.
    MemoryCluster append(long... keys) {
        for (long key : keys) put(new RecordDigest(end++, 1_000, key, 7, 0, Visibility.VISIBLE));
        return this;
    }

    void put(RecordDigest record) {
        log.put(record.offset(), record);
    }

    void commit(String group, long offset, boolean isActive) {
        groups.put(group, new Group(isActive, List.of(new Committed(TOPIC, 0, offset))));
    }

    @Override
    public Map<String, Topic> topics(Collection<String> names) {
        long earlierEnd = end;
        meanwhile.run();
        Topic topic = new Topic(Map.copyOf(settings), List.of(new LogOffsets(start, end - unstable, earlierEnd)));
        return names.contains(TOPIC) ? Map.of(TOPIC, topic) : Map.of();
    }

    @Override
    public Map<String, Group> groups(Collection<String> topics) {
        return Map.copyOf(groups);
    }

    @Override
    public Chunk read(TopicPartition partition, long from, long until) {
        List<RecordDigest> records = log.tailMap(Math.max(from, start)).values().stream()
                .filter(record -> record.offset() < until)
                .limit(2)
                .toList();
        return new Chunk(start, records.isEmpty() ? until : records.getLast().offset() + 1, records);
    }
}
