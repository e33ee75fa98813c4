package io.chronik.links.supervisor;

import static java.util.Objects.requireNonNull;

import io.chronik.links.offsets.MirroredRange;
import io.chronik.links.offsets.OffsetCopy;
import io.chronik.links.offsets.OffsetCopy.Usage;
import io.chronik.links.offsets.SourceOffsets;
import io.chronik.links.survey.SourceConnection;
import io.chronik.links.survey.SourceGroups;
import io.chronik.links.survey.SourceProblem;
import io.chronik.metadata.controller.links.NameList;
import io.chronik.metadata.link.CopiedOffset;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/// Compares the groups of both sides for a promotion, after their offsets were copied a last time.
record GroupCheck(LocalGroups local) {
    /// Blocks. Returns the differences of a topic. A side that cannot be read is a difference too.
    Function<String, List<String>> compare(SourceConnection source, Map<TopicPartition, MirroredRange> ends) {
        try {
            SourceGroups reader = new SourceGroups(source);
            List<String> groups = reader.consumerGroups();
            SourceOffsets there = reader.positions(groups, ends.keySet());
            Map<String, Set<String>> differing = differing(there, ends);
            List<String> denied = groups.stream()
                    .filter(group -> !there.groups().contains(group))
                    .toList();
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
    private Map<String, Set<String>> differing(SourceOffsets there, Map<TopicPartition, MirroredRange> ends) {
        Map<String, Set<String>> differing = new HashMap<>();
        if (there.groups().isEmpty()) return differing;
        Map<String, Usage> usage = local.usage();
        var here = local.offsets(there.groups());
        Consumer<CopiedOffset.Key> differs = key ->
                differing.computeIfAbsent(key.topic(), _ -> new TreeSet<>()).add(key.group());
        there.unplaced().forEach(differs);
        there.offsets().forEach((key, original) -> {
            long endOffset =
                    requireNonNull(ends.get(LocalGroups.partitionOf(key))).endOffset();
            Usage used = usage.getOrDefault(key.group(), Usage.NEVER);
            if (!OffsetCopy.continues(Math.min(original.offset(), endOffset), here.get(key), used)) differs.accept(key);
        });
        return differing;
    }

    /// Moves back the groups that have read records here which a mirror has lost since, as in a recovery. The
    /// coordinator rejects that for a group with members, which is named instead.
    ///
    /// @throws Failure if the offsets cannot be read or written
    List<Problem> rewindTo(Map<TopicPartition, MirroredRange> ends) {
        Map<CopiedOffset.Key, OffsetAndMetadata> moves = movesTo(ends);
        if (moves.isEmpty()) return List.of();
        local.apply(moves, Set.of());
        SortedSet<String> active = new TreeSet<>();
        movesTo(ends).keySet().forEach(key -> active.add(key.group()));
        SortedSet<String> moved = new TreeSet<>();
        moves.keySet().forEach(key -> moved.add(key.group()));
        moved.removeAll(active);
        List<Problem> problems = new ArrayList<>();
        if (!moved.isEmpty())
            problems.add(GroupOffsetSync.ofGroups(moved, "Offsets beyond the end of a mirror were moved back to it."));
        if (!active.isEmpty())
            problems.add(GroupOffsetSync.ofGroups(
                    active,
                    "Offsets are beyond the end of a mirror, so new records would be skipped. Stop the members, and"
                            + " move the offsets back with chronik group reset."));
        return List.copyOf(problems);
    }

    private Map<CopiedOffset.Key, OffsetAndMetadata> movesTo(Map<TopicPartition, MirroredRange> ends) {
        Map<CopiedOffset.Key, OffsetAndMetadata> moves = new HashMap<>();
        local.allOffsets().forEach((key, committed) -> {
            MirroredRange range = ends.get(LocalGroups.partitionOf(key));
            if (range != null && range.endOffset() >= 0 && committed.offset() > range.endOffset())
                moves.put(key, new OffsetAndMetadata(range.endOffset(), committed.metadata()));
        });
        return moves;
    }

    /// A group whose offset for one of `partitions` is part of a transaction that has not ended at the source.
    static Optional<String> groupInTransaction(SourceConnection source, Set<TopicPartition> partitions) {
        SourceGroups reader = new SourceGroups(source);
        List<String> groups = reader.consumerGroups();
        var all = reader.offsets(groups, false);
        var stable = reader.offsets(groups, true);
        return groups.stream()
                .filter(group -> all.getOrDefault(group, Map.of()).keySet().stream()
                        .filter(partitions::contains)
                        .anyMatch(partition ->
                                !stable.getOrDefault(group, Map.of()).containsKey(partition)))
                .findFirst();
    }

    /// A warning about the groups that have offsets for `partitions`, and still have members at the source.
    static List<Problem> activeAtSource(SourceConnection source, Set<TopicPartition> partitions) {
        SourceGroups reader = new SourceGroups(source);
        SortedSet<String> active = new TreeSet<>();
        reader.offsets(reader.activeConsumerGroups(), false).forEach((group, offsets) -> {
            if (offsets.keySet().stream().anyMatch(partitions::contains)) active.add(group);
        });
        return active.isEmpty()
                ? List.of()
                : List.of(GroupOffsetSync.ofGroups(
                        active,
                        "There are still members at the source, which get no records that are produced here. Stop them"
                                + " before you start the group here, or records may be processed twice."));
    }

    private static Optional<String> naming(String text, Collection<String> groups) {
        return groups.isEmpty() ? Optional.empty() : Optional.of(LinkProblems.shortened(text + NameList.some(groups)));
    }
}
