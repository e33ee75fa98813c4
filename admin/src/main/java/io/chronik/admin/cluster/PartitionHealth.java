package io.chronik.admin.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/// The health of all partitions, including those of internal topics. The lists name partitions like `topic-0`.
///
/// - `leaderless`: the partition is offline.
/// - `underReplicated`: a replica is not in the ISR (in-sync replicas).
/// - `underMinInSync`: the ISR is smaller than `min.insync.replicas`, so acks=all writes are rejected.
public record PartitionHealth(
        int topics,
        int partitions,
        List<String> leaderless,
        List<String> underReplicated,
        List<String> underMinInSync) {
    public static PartitionHealth of(Admin admin) {
        Collection<TopicDescription> topics = Topics.all(admin);
        Map<String, Integer> minInSync = MinIsr.of(
                admin,
                topics.stream()
                        .filter(topic -> topic.partitions().stream().anyMatch(PartitionHealth::isUnderReplicated))
                        .map(TopicDescription::name)
                        .toList());
        return of(topics, topic -> minInSync.getOrDefault(topic, 1));
    }

    /// `minInSync` returns a topic's min.insync.replicas. It is called only for under-replicated topics.
    public static PartitionHealth of(Collection<TopicDescription> topics, ToIntFunction<String> minInSync) {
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
                if (isUnderReplicated(partition)) {
                    underReplicated.add(name);
                    // min.insync.replicas is capped at the replication factor.
                    int wanted = Math.min(
                            minInSync.applyAsInt(topic.name()),
                            partition.replicas().size());
                    if (partition.isr().size() < wanted) {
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
                underMinInSync.stream().sorted().toList());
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
