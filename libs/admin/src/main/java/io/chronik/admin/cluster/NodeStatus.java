package io.chronik.admin.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.jspecify.annotations.Nullable;

/// A node and its replica counts. `state` is `active`, `draining` or `fenced`. `quorum` is its role in the metadata
/// quorum.
public record NodeStatus(
        int id,
        String host,
        int port,
        @Nullable String rack,
        String state,
        int replicas,
        int inSync,
        int leaders,
        String quorum) {
    public static List<NodeStatus> all(
            Admin admin, ClusterNodes members, Collection<TopicDescription> topics, Optional<Quorum> quorum) {
        ReplicaCounts counts = ReplicaCounts.of(topics);
        Set<Integer> draining = DrainSetting.among(admin, ReplicaCounts.ids(members.active()));
        return members.nodes().stream()
                .map(node -> new NodeStatus(
                        node.id(),
                        node.host(),
                        node.port(),
                        node.rack(),
                        node.isFenced() ? "fenced" : draining.contains(node.id()) ? "draining" : "active",
                        counts.replicasOf(node.id()),
                        counts.inSyncOf(node.id()),
                        counts.leadersOf(node.id()),
                        quorum.map(q -> node.isFenced() ? q.roleOf(node.id()) : q.roleOfActive(node.id()))
                                .orElse("-")))
                .toList();
    }
}
