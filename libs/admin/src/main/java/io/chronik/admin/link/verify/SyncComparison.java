package io.chronik.admin.link.verify;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.link.verify.ClusterReader.Committed;
import io.chronik.admin.link.verify.ClusterReader.Group;
import io.chronik.admin.link.verify.ClusterReader.Topic;
import io.chronik.admin.link.verify.Verification.Difference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/// Compares what a link copies at intervals: partition counts, settings and group offsets. The caller repeats it
/// until the link has had time to follow. Groups keep committing meanwhile, so a mirror only has to reach the offset
/// that a group had at the first attempt.
final class SyncComparison {
    record Side(Map<String, Topic> topics, Map<String, Group> groups) {}

    /// `movedGroups` have consumed in this cluster, so their offsets no longer follow the source.
    record Result(List<Difference> differences, int groups, Set<String> movedGroups) {}

    private record GroupPartition(String group, TopicPartition partition) {}

    private final Predicate<String> isCopiedSetting;
    private final Map<GroupPartition, Long> targets = new HashMap<>();
    private boolean isFirstAttempt = true;

    SyncComparison(Predicate<String> isCopiedSetting) {
        this.isCopiedSetting = isCopiedSetting;
    }

    /// The mirror must have been read before the source.
    Result compare(Side source, Side mirror) {
        List<Difference> differences = new ArrayList<>();
        source.topics().forEach((name, original) -> {
            Topic copy = mirror.topics().get(name);
            if (copy != null) compareTopic(name, original, copy, differences);
        });
        Set<String> moved = new TreeSet<>();
        int groups = 0;
        for (Map.Entry<String, Group> group : source.groups().entrySet()) {
            if (group.getValue().offsets().isEmpty()) continue;
            groups++;
            if (!compareGroup(group.getKey(), group.getValue(), mirror, differences)) moved.add(group.getKey());
        }
        isFirstAttempt = false;
        return new Result(differences, groups, moved);
    }

    private void compareTopic(String name, Topic original, Topic copy, List<Difference> differences) {
        int count = original.partitions().size();
        if (count != copy.partitions().size()) {
            String reason = "the source has " + count + " partitions, and the mirror "
                    + copy.partitions().size();
            differences.add(Difference.ofTopic(name, reason));
        }
        original.settings().forEach((setting, value) -> {
            String here = copy.settings().getOrDefault(setting, value);
            if (isCopiedSetting.test(setting) && !here.equals(value))
                differences.add(
                        Difference.ofTopic(name, setting + " is " + value + " at the source and " + here + " here"));
        });
    }

    /// Returns false if the group has moved to this cluster.
    private boolean compareGroup(String name, Group original, Side mirror, List<Difference> differences) {
        Group copy = mirror.groups().getOrDefault(name, new Group(false, List.of()));
        if (copy.isActive()) return false;
        Map<TopicPartition, Long> copied = new HashMap<>();
        copy.offsets().forEach(each -> copied.put(partitionOf(each), each.offset()));
        if (original.offsets().stream().anyMatch(each -> copied.getOrDefault(partitionOf(each), -1L) > each.offset()))
            return false;
        for (Committed committed : original.offsets()) {
            long here = copied.getOrDefault(partitionOf(committed), -1L);
            if (here >= target(name, committed, mirror)) continue;
            differences.add(Difference.ofPartition(
                    committed.topic(),
                    committed.partition(),
                    "group " + name + " has offset " + committed.offset() + " at the source and "
                            + (here < 0 ? "none" : here) + " here"));
        }
        return true;
    }

    /// The link copies no offset beyond the mirror's end. -1 if nothing is expected.
    private long target(String group, Committed committed, Side mirror) {
        Topic topic = mirror.topics().get(committed.topic());
        if (topic == null || committed.partition() >= topic.partitions().size()) return -1;
        long reachable = Math.min(
                committed.offset(),
                topic.partitions().get(committed.partition()).end());
        GroupPartition key = new GroupPartition(group, partitionOf(committed));
        if (isFirstAttempt) targets.put(key, reachable);
        return Math.min(reachable, targets.getOrDefault(key, -1L));
    }

    private static TopicPartition partitionOf(Committed committed) {
        return new TopicPartition(committed.topic(), committed.partition());
    }

    /// The topics whose last stable offset is below the end that the source had.
    static List<String> behind(Map<String, Topic> originals, Map<String, Topic> copies) {
        return originals.keySet().stream()
                .filter(name -> {
                    var there = requireNonNull(originals.get(name)).partitions();
                    var here = copies.getOrDefault(name, new Topic(Map.of(), List.of()))
                            .partitions();
                    return IntStream.range(0, Math.min(there.size(), here.size()))
                            .anyMatch(index ->
                                    here.get(index).stable() < there.get(index).end());
                })
                .toList();
    }
}
