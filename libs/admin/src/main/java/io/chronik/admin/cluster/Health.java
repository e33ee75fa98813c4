package io.chronik.admin.cluster;

import io.chronik.protocol.health.ClusterFault;
import io.chronik.protocol.health.OutageFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;

/// A cluster's health. `status` is "unhealthy" if there are `problems`, which mean that something is unavailable.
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

    /// `nodeWarnings` are the findings that the nodes report themselves (see [NodeWarnings]).
    public static Health of(ClusterNodes members, PartitionHealth partitions, List<String> nodeWarnings) {
        List<String> problems = new ArrayList<>(problems(members, partitions));
        List<String> warnings = new ArrayList<>(describeAll(fault -> !fault.isOutage(), members, partitions));
        for (String finding : nodeWarnings) (OutageFinding.is(finding) ? problems : warnings).add(finding);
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
        return describeAll(ClusterFault::isOutage, members, partitions);
    }

    private static List<String> describeAll(
            Predicate<ClusterFault> wanted, ClusterNodes members, PartitionHealth partitions) {
        return Stream.of(ClusterFault.values())
                .filter(wanted)
                .flatMap(fault -> describe(fault, members, partitions))
                .toList();
    }

    private static Stream<String> describe(ClusterFault fault, ClusterNodes members, PartitionHealth partitions) {
        return switch (fault) {
            case NO_ACTIVE_NODE -> members.active().isEmpty() ? Stream.of("no node is active") : Stream.empty();
            case NO_CONTROLLER -> members.controller() == null ? Stream.of("no controller is elected") : Stream.empty();
            case OFFLINE -> partitions.leaderless().stream().map(name -> "partition " + name + " has no leader");
            case UNDER_MIN_ISR ->
                partitions.underMinInSync().stream()
                        .map(name -> "partition " + name + " has too few in-sync replicas (ISR) for acks=all");
            case FENCED ->
                members.nodes().stream()
                        .filter(Node::isFenced)
                        .map(node -> "node " + node.id() + " is fenced: it is registered but not sending heartbeats");
            case UNDER_REPLICATED -> {
                int count = partitions.underReplicated().size();
                yield count == 0
                        ? Stream.empty()
                        : Stream.of(count + (count == 1 ? " partition is" : " partitions are") + " under-replicated");
            }
            case CANNOT_VOTE -> Stream.empty(); // It takes a request, which NodeWarnings sends.
        };
    }
}
