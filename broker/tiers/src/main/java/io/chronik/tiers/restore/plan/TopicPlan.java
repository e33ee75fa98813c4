package io.chronik.tiers.restore.plan;

import io.chronik.metadata.share.AwaitedGroups;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.TopicOrigin;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        TopicOrigin origin,
        Optional<AwaitedGroups> awaitedGroups) {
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

    public TopicPlan with(Map<String, String> moreConfigs, List<String> moreNotes) {
        SortedMap<String, String> all = new TreeMap<>(configs);
        all.putAll(moreConfigs);
        return new TopicPlan(name, id, replicationFactor, all, partitions, origin.withNotes(moreNotes), awaitedGroups);
    }

    TopicPlan without(String config) {
        SortedMap<String, String> rest = new TreeMap<>(configs);
        rest.remove(config);
        return new TopicPlan(name, id, replicationFactor, rest, partitions, origin, awaitedGroups);
    }

    public TopicPlan awaiting(Optional<AwaitedGroups> groups) {
        return new TopicPlan(name, id, replicationFactor, configs, partitions, origin, groups);
    }
}
