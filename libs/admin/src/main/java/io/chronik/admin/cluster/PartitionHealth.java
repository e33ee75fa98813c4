package io.chronik.admin.cluster;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.health.IsrState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/// The health of all partitions, including those of internal topics. The lists name partitions like `topic-0`.
///
/// - `leaderless`: the partition is offline.
/// - `underReplicated`: a replica is not in the ISR (in-sync replicas).
/// - `underMinInSync`: the ISR is smaller than `min.insync.replicas`, so acks=all writes are rejected.
/// - `unreplicated`: the topics that have a partition with a single replica.
///
/// A replica that a reassignment is still adding is not missing, so it is left out.
public record PartitionHealth(
        int topics,
        int partitions,
        List<String> leaderless,
        List<String> underReplicated,
        List<String> underMinInSync,
        List<String> unreplicated) {

    private static final int REASSIGNMENTS_TIMEOUT_MS = 1_000;

    public static PartitionHealth of(Admin admin) {
        Collection<TopicDescription> topics = Topics.all(admin);
        Map<String, Integer> minInSync = MinIsr.of(
                admin,
                topics.stream()
                        .filter(topic -> topic.partitions().stream().anyMatch(PartitionHealth::isUnderReplicated))
                        .map(TopicDescription::name)
                        .toList());
        Map<TopicPartition, PartitionReassignment> reassignments =
                minInSync.isEmpty() ? Map.of() : reassignments(admin);
        return of(topics, topic -> minInSync.getOrDefault(topic, 1), reassignments);
    }

    /// Empty if the user may not list them, or the controller does not respond.
    private static Map<TopicPartition, PartitionReassignment> reassignments(Admin admin) {
        try {
            var options = new ListPartitionReassignmentsOptions().timeoutMs(REASSIGNMENTS_TIMEOUT_MS);
            return AdminResults.await(admin.listPartitionReassignments(options).reassignments());
        } catch (Failure unavailable) {
            return Map.of();
        }
    }

    /// `minInSync` returns a topic's min.insync.replicas. It is called only for under-replicated topics.
    public static PartitionHealth of(Collection<TopicDescription> topics, ToIntFunction<String> minInSync) {
        return of(topics, minInSync, Map.of());
    }

    static PartitionHealth of(
            Collection<TopicDescription> topics,
            ToIntFunction<String> minInSync,
            Map<TopicPartition, PartitionReassignment> reassignments) {
        SortedSet<String> unreplicated = new TreeSet<>();
        List<String> leaderless = new ArrayList<>();
        List<String> underReplicated = new ArrayList<>();
        List<String> underMinInSync = new ArrayList<>();
        int partitions = 0;
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                partitions++;
                String name = topic.name() + "-" + partition.partition();
                if (partition.leader() == null || partition.leader().isEmpty()) {
                    leaderless.add(name);
                }
                if (partition.replicas().size() == 1) unreplicated.add(topic.name());
                PartitionReassignment moving =
                        reassignments.get(new TopicPartition(topic.name(), partition.partition()));
                IsrState state = new IsrState(
                        ReplicaCounts.ids(partition.replicas()),
                        moving == null ? List.of() : moving.addingReplicas(),
                        ReplicaCounts.ids(partition.isr()));
                if (!state.missing().isEmpty()) {
                    underReplicated.add(name);
                    if (state.isBelow(minInSync.applyAsInt(topic.name()))) {
                        underMinInSync.add(name);
                    }
                }
            }
        }
        return new PartitionHealth(
                topics.size(),
                partitions,
                leaderless.stream().sorted().toList(),
                underReplicated.stream().sorted().toList(),
                underMinInSync.stream().sorted().toList(),
                List.copyOf(unreplicated));
    }

    private static boolean isUnderReplicated(TopicPartitionInfo partition) {
        return partition.isr().size() < partition.replicas().size();
    }

    /// `partition a-0`, or `partition a-0 and 3 more`.
    public static String some(List<String> partitions) {
        return "partition " + Collections.min(partitions)
                + (partitions.size() > 1 ? " and " + (partitions.size() - 1) + " more" : "");
    }
}
