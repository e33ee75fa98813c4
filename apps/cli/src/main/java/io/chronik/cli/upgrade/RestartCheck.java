package io.chronik.cli.upgrade;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.PartitionHealth;
import io.chronik.admin.cluster.StopCheck;
import io.chronik.admin.cluster.UpgradeProgress;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Node;

/// Whether the next node can be restarted.
///
/// @param problems reasons to wait: the cluster has not recovered from a restart or a failure
/// @param warnings the downtime that a restart causes even in a healthy cluster, such as that of a single node
record RestartCheck(boolean ready, List<String> problems, List<String> warnings, UpgradeStatus upgrade) {
    static RestartCheck of(UpgradeStatus upgrade, StopCheck cluster) {
        ClusterNodes members = cluster.members();
        PartitionHealth partitions = PartitionHealth.of(
                cluster.topics(), topic -> cluster.minInSync().getOrDefault(topic, 1));
        List<String> problems = new ArrayList<>();
        if (!upgrade.unknown().isEmpty()) problems.add("no response from " + UpgradeProgress.nodes(upgrade.unknown()));
        if (members.controller() == null) problems.add("no controller is elected");
        if (!partitions.leaderless().isEmpty())
            problems.add("no leader for " + PartitionHealth.some(partitions.leaderless()));
        if (!partitions.underReplicated().isEmpty()) {
            problems.add("replicas are missing from the ISR of " + PartitionHealth.some(partitions.underReplicated()));
        }
        List<String> warnings = new ArrayList<>();
        if (problems.isEmpty()) {
            for (Node node : members.active()) {
                List<String> reasons = cluster.reasonsNotToStop(node.id());
                if (!reasons.isEmpty())
                    warnings.add("while node " + node.id() + " restarts, " + String.join("; ", reasons));
            }
        }
        return new RestartCheck(problems.isEmpty(), problems, warnings, upgrade);
    }
}
