package io.chronik.admin.group;

import io.chronik.admin.cluster.Topics;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.NotFound;
import io.chronik.protocol.Offsets;
import io.chronik.protocol.StartPoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.jspecify.annotations.Nullable;

/// Resets a group's committed offsets in two steps: [#plan] changes nothing, and [#apply] commits the result.
public record OffsetReset(Admin admin, NodeClient nodes, String group) {
    /// One partition's change. `from` is null if no offset was committed, and `to` is null if the offset is to be
    /// deleted. `readAgain` and `skipped` count offsets.
    public record Move(
            String topic,
            int partition,
            @Nullable Long from,
            @Nullable Long to,
            long readAgain,
            long skipped) {
        static Move of(TopicPartition partition, @Nullable Long from, @Nullable Long to) {
            long ahead = from == null || to == null ? 0 : to - from;
            return new Move(
                    partition.topic(), partition.partition(), from, to, Math.max(0, -ahead), Math.max(0, ahead));
        }
    }

    /// With no `arguments`, the plan covers all partitions that have a committed offset.
    public List<Move> plan(ResetTarget target, List<PartitionsArgument> arguments) {
        Map<TopicPartition, OffsetAndMetadata> commits = commits();
        Map<TopicPartition, Long> committed = new HashMap<>();
        var positions = CommitPositions.of(admin, CommitPositions.through(nodes), List.of(commits));
        commits.forEach((partition, at) -> committed.put(partition, positions.of(partition, at)));
        if (!(target instanceof ResetTarget.Undo)) return planFrom(committed, committed.keySet(), target, arguments);
        if (!arguments.isEmpty()) throw new Failure("undo applies to the whole reset and cannot be limited to a topic");
        var _ = partitions(arguments, committed.keySet()); // Reports a missing group.
        return ResetMark.undo(commits)
                .orElseThrow(() -> new Failure(
                        "group " + group + " has no reset to undo, or has committed offsets since the reset"));
    }

    /// Plans a reset other than an undo from the `current` offsets. With no `arguments`, it covers `all`.
    public List<Move> planFrom(
            Map<TopicPartition, Long> current,
            Set<TopicPartition> all,
            ResetTarget target,
            List<PartitionsArgument> arguments) {
        List<TopicPartition> partitions = partitions(arguments, all);
        Offsets offsets = new Offsets(admin, IsolationLevel.READ_UNCOMMITTED);
        return switch (target) {
            case ResetTarget.Place(StartPoint point) -> moves(current, offsets.of(point, partitions));
            case ResetTarget.Shift(long by) -> moves(current, shifted(offsets, partitions, current, by));
            case ResetTarget.Undo() -> throw new IllegalArgumentException("an undo has no plan of this kind");
        };
    }

    private static List<Move> moves(Map<TopicPartition, Long> from, Map<TopicPartition, Long> to) {
        return to.keySet().stream()
                .map(partition -> Move.of(partition, from.get(partition), to.get(partition)))
                .toList();
    }

    /// Fails if the group has members. Each new offset carries a [ResetMark] with the old one, for an undo.
    public void apply(List<Move> moves) {
        requireNoMembers();
        long number = ResetMark.lastNumber(commits()) + 1;
        int count = (int) moves.stream().filter(move -> move.to != null).count();
        Map<TopicPartition, OffsetAndMetadata> set = new HashMap<>();
        Set<TopicPartition> unset = new HashSet<>();
        for (Move move : moves) {
            TopicPartition partition = new TopicPartition(move.topic, move.partition);
            if (move.to == null) unset.add(partition);
            else
                set.put(
                        partition,
                        new OffsetAndMetadata(move.to, new ResetMark(number, count, move.from, move.to).text()));
        }
        if (!set.isEmpty()) commit(set);
        if (!unset.isEmpty())
            AdminResults.await(admin.deleteConsumerGroupOffsets(group, unset).all());
    }

    /// If `offset.metadata.max.bytes` is too small for the marks, commits without them, and the reset cannot be
    /// undone.
    private void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        try {
            AdminResults.await(admin.alterConsumerGroupOffsets(group, offsets).all());
        } catch (Failure e) {
            if (!(e.getCause() instanceof OffsetMetadataTooLarge)) throw e;
            offsets.replaceAll((_, marked) -> new OffsetAndMetadata(marked.offset()));
            AdminResults.await(admin.alterConsumerGroupOffsets(group, offsets).all());
        }
    }

    /// Empty if the group does not exist. A reset creates it.
    private Map<TopicPartition, OffsetAndMetadata> commits() {
        try {
            return GroupReader.present(
                    AdminResults.await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()));
        } catch (Failure e) {
            if (e.getCause() instanceof GroupIdNotFoundException) return Map.of();
            throw e;
        }
    }

    private List<TopicPartition> partitions(List<PartitionsArgument> arguments, Set<TopicPartition> all) {
        TreeSet<TopicPartition> partitions = new TreeSet<>(GroupDetails.BY_NAME);
        if (arguments.isEmpty()) {
            partitions.addAll(all);
        } else {
            partitions.addAll(existing(arguments));
        }
        if (partitions.isEmpty()) {
            var described = GroupDescriptions.of(admin, List.of(group));
            try {
                AdminResults.await(AdminResults.resultFor(group, described));
            } catch (Failure e) {
                throw e.getCause() == null ? e : absent(e.getCause());
            }
            throw new Failure("group " + group + " has no committed offsets; choose the topics to reset with -t");
        }
        return new ArrayList<>(partitions);
    }

    private Failure absent(Throwable cause) {
        return new Failure(
                NotFound.reason(admin, NotFound.Kind.group, group, cause) + " (pass -t TOPIC to create it)", cause);
    }

    private List<TopicPartition> existing(List<PartitionsArgument> arguments) {
        List<String> topics =
                arguments.stream().map(PartitionsArgument::topic).distinct().toList();
        Map<String, TopicDescription> found = Topics.named(admin, topics);
        List<TopicPartition> partitions = new ArrayList<>();
        for (PartitionsArgument argument : arguments) {
            int count =
                    AdminResults.resultFor(argument.topic(), found).partitions().size();
            argument.partitions().stream()
                    .filter(p -> p < 0 || p >= count)
                    .findFirst()
                    .ifPresent(missing -> {
                        throw new Failure("topic " + argument.topic() + " has no partition " + missing
                                + "; its partition count is " + count);
                    });
            for (int partition = 0; partition < count; partition++) {
                if (argument.includes(partition)) {
                    partitions.add(new TopicPartition(argument.topic(), partition));
                }
            }
        }
        return partitions;
    }

    private Map<TopicPartition, Long> shifted(
            Offsets offsets, List<TopicPartition> partitions, Map<TopicPartition, Long> committed, long by) {
        Map<TopicPartition, Long> starts = offsets.starts(partitions);
        Map<TopicPartition, Long> ends = offsets.ends(partitions);
        Map<TopicPartition, Long> shifted = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            Long at = committed.get(partition);
            if (at == null) {
                throw new Failure("group " + group + " has no committed offset for " + partition + " to shift from");
            }
            long start = starts.getOrDefault(partition, 0L);
            shifted.put(partition, Math.clamp(at + by, start, Math.max(start, ends.getOrDefault(partition, start))));
        }
        return shifted;
    }

    /// The coordinator would reject the commit anyway, but with a less helpful error.
    private void requireNoMembers() {
        ConsumerGroupDescription description;
        try {
            description =
                    AdminResults.await(AdminResults.resultFor(group, GroupDescriptions.of(admin, List.of(group))));
        } catch (Failure e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return;
            }
            throw e;
        }
        if (!description.members().isEmpty()) {
            throw new Failure("group " + group + " is " + description.groupState() + " with "
                    + description.members().size() + " members; stop its consumers before resetting offsets");
        }
    }
}
