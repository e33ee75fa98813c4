package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance.PartitionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// What the nodes have last told this controller about their replicas that have no leader. Thread-safe.
public final class LogEnds {
    /// All such replicas of one registration of a node.
    public record Report(int node, long nodeEpoch, Map<PartitionKey, LogEnd> logs) {}

    private final Map<Integer, Report> reports = new ConcurrentHashMap<>();

    public void put(Report report) {
        reports.put(report.node(), report);
    }

    /// The current logs of the replicas that may lead, in replica order.
    List<LogEnd> of(PartitionKey key, PartitionImage state, ClusterImage image) {
        List<LogEnd> logs = new ArrayList<>();
        for (int replica : state.replicas()) {
            Report report = reports.get(replica);
            NodeImage node = image.nodes().get(replica);
            if (report == null || node == null || !node.mayLead() || node.epoch() != report.nodeEpoch()) continue;
            LogEnd log = report.logs().get(key);
            if (log != null && log.leaderEpoch() == state.leaderEpoch()) logs.add(log);
        }
        return logs;
    }
}
