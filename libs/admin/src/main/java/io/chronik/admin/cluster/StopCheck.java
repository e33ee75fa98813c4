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
///
/// @param workingVoters those of `voters` whose votes can be counted on
public record StopCheck(
        ClusterNodes members,
        List<Integer> voters,
        List<Integer> workingVoters,
        Collection<TopicDescription> topics,
        Map<String, Integer> minInSync) {
    public static StopCheck of(
            Admin admin, ClusterNodes members, Collection<TopicDescription> topics, Optional<Quorum> quorum) {
        return of(
                members,
                topics,
                quorum,
                MinIsr.of(admin, topics.stream().map(TopicDescription::name).toList()));
    }

    public static StopCheck of(
            ClusterNodes members,
            Collection<TopicDescription> topics,
            Optional<Quorum> quorum,
            Map<String, Integer> minInSync) {
        return new StopCheck(
                members,
                quorum.stream()
                        .flatMap(known -> known.voters().stream())
                        .map(Quorum.Replica::id)
                        .toList(),
                quorum.map(Quorum::workingVoters).orElse(List.of()),
                topics,
                minInSync);
    }

    /// Empty if the node is safe to stop.
    public List<String> reasonsNotToStop(int node) {
        List<Integer> active = ReplicaCounts.ids(members.active());
        // A fenced node that is starting, or cannot serve clients, still votes.
        if (!active.contains(node)) return workingVoters.contains(node) ? quorumReason(node, active) : List.of();
        List<String> offline = new ArrayList<>();
        List<String> underMinIsr = new ArrayList<>();
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                if (!ReplicaCounts.ids(partition.isr()).contains(node)) continue;
                long left = ReplicaCounts.ids(partition.isr()).stream()
                        .filter(other -> other != node && active.contains(other))
                        .count();
                int wanted = Math.min(
                        minInSync.getOrDefault(topic.name(), 1),
                        partition.replicas().size());
                if (left < wanted) (left == 0 ? offline : underMinIsr).add(topic.name() + "-" + partition.partition());
            }
        }
        List<String> reasons = new ArrayList<>(quorumReason(node, active));
        if (!offline.isEmpty()) reasons.add(PartitionHealth.some(offline) + " would have no leader");
        if (!underMinIsr.isEmpty())
            reasons.add(PartitionHealth.some(underMinIsr) + " would have too few in-sync replicas (ISR) for acks=all");
        return reasons;
    }

    private List<String> quorumReason(int node, List<Integer> active) {
        long votes = workingVoters.stream()
                .filter(voter -> voter != node && active.contains(voter))
                .count();
        return voters.contains(node) && 2 * votes <= voters.size()
                ? List.of("the metadata quorum would lose its majority")
                : List.of();
    }
}
