package io.chronik.links.supervisor;

import io.chronik.links.supervisor.OffsetCopy.Usage;
import io.chronik.links.survey.SourceConnection;
import io.chronik.links.survey.SourceGroups;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.links.Names;
import io.chronik.metadata.link.CopiedOffset;
import io.chronik.metadata.link.LinkSync.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/// Copies the committed offsets of the source's groups for a link's partitions. [OffsetCopy] decides for each.
/// One thread uses it.
final class GroupOffsetSync {
    /// Where the source's records end in a partition here.
    record End(long offset, boolean isPromoted) {}

    private final LocalGroups local;
    private final CopiedOffsets copied = new CopiedOffsets();

    GroupOffsetSync(LocalGroups local) {
        this.local = local;
    }

    /// Blocks, and returns the problems of single groups.
    ///
    /// @throws io.chronik.links.survey.SourceProblem if the source's offsets cannot be read
    /// @throws io.chronik.protocol.Failure if those of this cluster cannot be read or written
    List<Problem> copy(SourceConnection source, LinkDecisions decisions, Map<TopicPartition, End> ends) {
        if (ends.isEmpty()) return List.of();
        SourceGroups reader = new SourceGroups(source);
        List<String> groups = reader.consumerGroups();
        var offsets = reader.positions(groups, ends.keySet());
        List<Problem> problems = new ArrayList<>();
        List<String> denied =
                groups.stream().filter(group -> !offsets.containsKey(group)).toList();
        if (!denied.isEmpty()) problems.add(ofGroups(denied, SourceGroups.UNREADABLE));
        ClusterImage image = decisions.cluster().metadata().image();
        copied.load(decisions)
                .keySet()
                .removeIf(known -> !offsets.containsKey(known.group())
                        || image.topic(known.topic()).isEmpty());
        SortedSet<String> behind = commit(decisions, clamped(offsets, ends), ends);
        if (!behind.isEmpty()) {
            problems.add(ofGroups(
                    behind,
                    "The offsets are no longer copied, because the group has been used here, but it is further ahead at"
                            + " the source. To copy them again, delete the group here."));
        }
        return problems;
    }

    /// A group whose offset for one of `partitions` is part of a transaction that has not ended at the source.
    Optional<String> groupInTransaction(SourceConnection source, Set<TopicPartition> partitions) {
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
    List<Problem> activeAtSource(SourceConnection source, Set<TopicPartition> partitions) {
        SourceGroups reader = new SourceGroups(source);
        SortedSet<String> active = new TreeSet<>();
        reader.offsets(reader.activeConsumerGroups(), false).forEach((group, offsets) -> {
            if (offsets.keySet().stream().anyMatch(partitions::contains)) active.add(group);
        });
        return active.isEmpty()
                ? List.of()
                : List.of(ofGroups(
                        active,
                        "There are still members at the source, which get no records that are produced here. Stop them"
                                + " before you start the group here, or records may be processed twice."));
    }

    /// The source's leader epochs mean nothing here, so they are dropped.
    static Map<String, Map<TopicPartition, OffsetAndMetadata>> clamped(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets, Map<TopicPartition, End> ends) {
        Map<String, Map<TopicPartition, OffsetAndMetadata>> targets = new HashMap<>();
        offsets.forEach((group, ofGroup) -> ofGroup.forEach((partition, committed) -> {
            End end = ends.get(partition);
            if (end == null || committed == null) return;
            long offset = Math.min(committed.offset(), end.offset());
            targets.computeIfAbsent(group, _ -> new HashMap<>())
                    .put(partition, new OffsetAndMetadata(offset, committed.metadata()));
        }));
        return targets;
    }

    /// Returns the groups that keep an offset below the source's.
    private SortedSet<String> commit(
            LinkDecisions decisions,
            Map<String, Map<TopicPartition, OffsetAndMetadata>> targets,
            Map<TopicPartition, End> ends) {
        SortedSet<String> behind = new TreeSet<>();
        if (targets.isEmpty()) return behind;
        Map<String, Usage> usage = local.usage();
        var present = local.offsets(targets.keySet());
        Map<String, Map<TopicPartition, OffsetAndMetadata>> commits = new HashMap<>();
        Map<CopiedOffset.Key, CopiedOffset> agreements = copied.load(decisions);
        targets.forEach((group, ofGroup) -> ofGroup.forEach((partition, target) -> {
            var key = new CopiedOffset.Key(group, partition.topic(), partition.partition());
            OffsetAndMetadata here = present.getOrDefault(group, Map.of()).get(partition);
            Usage used = usage.getOrDefault(group, Usage.NEVER);
            var next =
                    new CopiedOffset(target.offset(), (here == null ? target : here).offset(), used == Usage.EARLIER);
            boolean isPromoted = Objects.requireNonNull(ends.get(partition)).isPromoted();
            if (used == Usage.NOW) agreements.remove(key);
            switch (OffsetCopy.decide(target.offset(), here, agreements.get(key), used, isPromoted)) {
                case COMMIT -> {
                    commits.computeIfAbsent(group, _ -> new HashMap<>()).put(partition, target);
                    agreements.put(key, next);
                }
                case IN_SYNC -> agreements.put(key, next);
                case KEEP -> {
                    if (!isPromoted && (here == null ? 0 : here.offset()) < target.offset()) behind.add(group);
                }
            }
        }));
        copied.store(decisions);
        local.commit(commits);
        return behind;
    }

    static Problem ofGroups(Collection<String> groups, String text) {
        return Problem.ofLink((groups.size() == 1 ? "Group " : "Groups ") + Names.some(groups) + ": " + text);
    }
}
