package io.chronik.admin.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/// Determines what would become unavailable if a node stopped now. Considers only the given `topics`.
public record StopCheck(
        ClusterNodes members,
        List<Integer> voters,
        Collection<TopicDescription> topics,
        Map<String, Integer> minInSync) {
    public static StopCheck of(
            Admin admin, ClusterNodes members, Collection<TopicDescription> topics, Optional<Quorum> quorum) {
        return new StopCheck(
                members,
                quorum.stream()
                        .flatMap(known -> known.voters().stream())
                        .map(Quorum.Replica::id)
                        .toList(),
                topics,
                MinIsr.of(admin, topics.stream().map(TopicDescription::name).toList()));
    }

    /// Empty if the node is safe to stop.
    public List<String> reasonsNotToStop(int node) {
        List<Integer> active = ReplicaCounts.ids(members.active());
        if (!active.contains(node)) return List.of();
        List<String> offline = new ArrayList<>();
        List<String> underMinIsr = new ArrayList<>();
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                if (!ReplicaCounts.ids(partition.isr()).contains(node)) continue;
                int left = partition.isr().size() - 1;
                int wanted = Math.min(
                        minInSync.getOrDefault(topic.name(), 1),
                        partition.replicas().size());
                if (left < wanted) (left == 0 ? offline : underMinIsr).add(topic.name() + "-" + partition.partition());
            }
        }
        List<String> reasons = new ArrayList<>();
        long votes = voters.stream()
                .filter(voter -> voter != node && active.contains(voter))
                .count();
        if (voters.contains(node) && 2 * votes <= voters.size())
            reasons.add("the metadata quorum would lose its majority");
        if (!offline.isEmpty()) reasons.add(PartitionHealth.some(offline) + " would have no leader");
        if (!underMinIsr.isEmpty())
            reasons.add(PartitionHealth.some(underMinIsr) + " would have too few in-sync replicas (ISR) for acks=all");
        return reasons;
    }
}
