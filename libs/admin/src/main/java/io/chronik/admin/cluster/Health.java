package io.chronik.admin.cluster;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Node;

/// A cluster's health. `status` is `unhealthy` if there are `problems`, which mean that something is unavailable.
/// It is `degraded` if there are only `warnings`, which mean less redundancy or headroom, and `healthy` otherwise.
/// `notes` are for the operator's information, and do not affect the status.
public record Health(
        String status,
        boolean healthy,
        int nodes,
        List<Integer> fenced,
        int partitions,
        List<String> problems,
        List<String> warnings,
        List<String> offline,
        List<String> underMinInSync,
        List<String> underReplicated,
        List<String> notes) {

    /// `nodeWarnings` are the warnings that the nodes report themselves (see [NodeWarnings]).
    public static Health of(ClusterNodes members, PartitionHealth partitions, List<String> nodeWarnings) {
        List<String> problems = problems(members, partitions);
        List<String> warnings = warnings(members, partitions);
        warnings.addAll(nodeWarnings);
        String available = warnings.isEmpty() ? "healthy" : "degraded";
        return new Health(
                problems.isEmpty() ? available : "unhealthy",
                problems.isEmpty(),
                members.nodes().size(),
                members.nodes().stream().filter(Node::isFenced).map(Node::id).toList(),
                partitions.partitions(),
                problems,
                warnings,
                partitions.leaderless(),
                partitions.underMinInSync(),
                partitions.underReplicated(),
                List.of());
    }

    public Health withNotes(List<String> notes) {
        return new Health(
                status,
                healthy,
                nodes,
                fenced,
                partitions,
                problems,
                warnings,
                offline,
                underMinInSync,
                underReplicated,
                notes);
    }

    public static List<String> problems(ClusterNodes members, PartitionHealth partitions) {
        List<String> problems = new ArrayList<>();
        if (members.active().isEmpty()) {
            problems.add("no node is active");
        }
        if (members.controller() == null) {
            problems.add("no controller is elected");
        }
        partitions.leaderless().forEach(partition -> problems.add("partition " + partition + " has no leader"));
        partitions
                .underMinInSync()
                .forEach(partition ->
                        problems.add("partition " + partition + " has too few in-sync replicas (ISR) for acks=all"));
        return problems;
    }

    private static List<String> warnings(ClusterNodes members, PartitionHealth partitions) {
        List<String> warnings = new ArrayList<>();
        members.nodes().stream()
                .filter(Node::isFenced)
                .forEach(node ->
                        warnings.add("node " + node.id() + " is fenced: it is registered but not sending heartbeats"));
        int behind = partitions.underReplicated().size();
        if (behind > 0) {
            warnings.add(behind + (behind == 1 ? " partition is" : " partitions are") + " under-replicated");
        }
        return warnings;
    }
}
