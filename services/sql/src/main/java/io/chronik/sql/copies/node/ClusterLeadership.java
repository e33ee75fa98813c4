package io.chronik.sql.copies.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.history.ClusterLogs;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.Uuid;

/// The leaders of this node's cluster.
public final class ClusterLeadership implements TopicLeadership {
    private final ServiceCluster cluster;
    private final BooleanSupplier isServing;

    /// @param isServing false while this node is fenced or cut off from the controller
    public ClusterLeadership(ServiceCluster cluster, BooleanSupplier isServing) {
        this.cluster = cluster;
        this.isServing = isServing;
    }

    @Override
    public Map<Integer, LeaderLog> logs(Uuid topicId, Collection<Integer> partitions) {
        Map<Integer, LeaderLog> logs = new TreeMap<>();
        new ClusterLogs(cluster)
                .facts(topicId, partitions)
                .forEach((index, facts) -> logs.put(index, new LeaderLog(facts)));
        return logs;
    }

    @Override
    public boolean isLocal(Uuid topicId, LeaderLog log) {
        return isServing.getAsBoolean()
                && cluster.metadata()
                        .image()
                        .topic(topicId)
                        .map(topic -> topic.partitions().get(log.partition()))
                        .filter(now -> now.leader() == cluster.nodeId() && now.leaderEpoch() == log.leaderEpoch())
                        .isPresent();
    }
}
