package io.chronik.links.supervisor;

import io.chronik.links.supervisor.GroupOffsetSync.End;
import io.chronik.links.supervisor.OffsetCopy.Usage;
import io.chronik.links.survey.SourceConnection;
import io.chronik.links.survey.SourceGroups;
import io.chronik.links.survey.SourceProblem;
import io.chronik.metadata.controller.links.Names;
import io.chronik.protocol.Failure;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/// Compares the groups of both sides for a promotion, after their offsets were copied a last time.
record GroupCheck(LocalGroups local) {
    /// Blocks. Returns the differences of a topic. A side that cannot be read is a difference too.
    Function<String, List<String>> compare(SourceConnection source, Map<TopicPartition, End> ends) {
        try {
            SourceGroups reader = new SourceGroups(source);
            List<String> groups = reader.consumerGroups();
            var there = reader.positions(groups, ends.keySet());
            Map<String, Set<String>> differing = differing(GroupOffsetSync.clamped(there, ends));
            List<String> denied =
                    groups.stream().filter(group -> !there.containsKey(group)).toList();
            Map<String, Set<String>> sharing = new HashMap<>();
            for (String group : reader.shareGroups()) {
                for (String topic : reader.topicsOfShareGroup(group, ends.keySet()))
                    sharing.computeIfAbsent(topic, _ -> new TreeSet<>()).add(group);
            }
            return topic -> Stream.of(
                            naming(
                                    "groups whose offsets differ from the source's: ",
                                    differing.getOrDefault(topic, Set.of())),
                            naming("groups that the link may not describe: ", denied),
                            naming(
                                    "share groups to configure and start here within 7 days, as their progress is not copied: ",
                                    sharing.getOrDefault(topic, Set.of())))
                    .flatMap(Optional::stream)
                    .toList();
        } catch (SourceProblem | Failure _) {
            return _ -> List.of("the group offsets could not be compared; run chronik link verify");
        }
    }

    /// The groups, by topic. One whose consumers have read further here has lost nothing.
    private Map<String, Set<String>> differing(Map<String, Map<TopicPartition, OffsetAndMetadata>> there) {
        Map<String, Set<String>> differing = new HashMap<>();
        if (there.isEmpty()) return differing;
        Map<String, Usage> usage = local.usage();
        var here = local.offsets(there.keySet());
        there.forEach((group, offsets) -> offsets.forEach((partition, original) -> {
            OffsetAndMetadata copy = here.getOrDefault(group, Map.of()).get(partition);
            if (!OffsetCopy.continues(original.offset(), copy, usage.getOrDefault(group, Usage.NEVER)))
                differing
                        .computeIfAbsent(partition.topic(), _ -> new TreeSet<>())
                        .add(group);
        }));
        return differing;
    }

    private static Optional<String> naming(String text, Collection<String> groups) {
        return groups.isEmpty() ? Optional.empty() : Optional.of(LinkProblems.shortened(text + Names.some(groups)));
    }
}
