package io.chronik.metadata;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// A deleted topic that can be restored. Its logs stay where they were, closed.
///
/// @param partitions their state at the deletion, except that a node which loses its disk leaves the ISR
/// @param configs the topic's own configs
/// @param link the cluster link that the topic was a mirror of, or empty
public record TrashedTopic(
        String name,
        Uuid id,
        long deletedMs,
        List<PartitionImage> partitions,
        SortedMap<String, String> configs,
        String link) {
    public static final Comparator<TrashedTopic> OLDEST_FIRST =
            Comparator.comparingLong(TrashedTopic::deletedMs).thenComparing(TrashedTopic::id);

    public TrashedTopic {
        partitions = List.copyOf(partitions);
        configs = Collections.unmodifiableSortedMap(new TreeMap<>(configs));
    }

    TrashedTopic with(List<PartitionImage> changed) {
        return new TrashedTopic(name, id, deletedMs, changed, configs, link);
    }
}
