package io.chronik.tiers.restore.plan;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.TopicOrigin;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// A topic as it is to be restored, before its replicas are placed.
///
/// @param replicationFactor that it had in the backup
/// @param partitions as many as `origin` has
public record TopicPlan(
        String name,
        Uuid id,
        int replicationFactor,
        SortedMap<String, String> configs,
        List<Start> partitions,
        TopicOrigin origin) {
    /// The first state of a partition.
    public record Start(RemoteLog log, int leaderEpoch) {
        boolean isLoading() {
            return log.mode() == RemoteLog.Mode.LOADING;
        }
    }

    public TopicPlan {
        configs = Collections.unmodifiableSortedMap(new TreeMap<>(configs));
        partitions = List.copyOf(partitions);
    }
}
