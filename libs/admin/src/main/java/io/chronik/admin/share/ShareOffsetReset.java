package io.chronik.admin.share;

import io.chronik.admin.group.OffsetReset;
import io.chronik.admin.group.PartitionsArgument;
import io.chronik.admin.group.ResetTarget;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/// Moves a share group's start offsets in two steps: [#plan] changes nothing, and [#apply] stores the result. A reset
/// forgets which records above the old start offset were finished, so it cannot be undone.
public record ShareOffsetReset(Admin admin, NodeClient nodeClient, String group) {
    /// With no `arguments`, the plan covers all partitions of the group.
    public List<OffsetReset.Move> plan(ResetTarget target, List<PartitionsArgument> arguments) {
        if (target instanceof ResetTarget.Undo) {
            throw new Failure("the reset of a share group cannot be undone, because it forgets which records were"
                    + " finished; reset group " + group + " to an offset or a time instead");
        }
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        Map<TopicPartition, Long> starts = new HashMap<>();
        for (ShareOffsets.Entry entry : offsets()) {
            var partition = new TopicPartition(entry.id().topic(), entry.id().partition());
            partitions.add(partition);
            if (entry.startOffset() != null) starts.put(partition, entry.startOffset());
        }
        if (arguments.isEmpty() && partitions.isEmpty())
            throw new Failure("share group " + group + " has no start offsets; choose the topics to reset with -t");
        return new OffsetReset(admin, nodeClient, group).planFrom(starts, partitions, target, arguments);
    }

    /// Creates the group if it does not exist, and fails if it has members.
    public void apply(List<OffsetReset.Move> moves) {
        ShareGroupLookup.find(admin, group)
                .filter(description -> !description.members().isEmpty())
                .ifPresent(description -> {
                    throw new Failure("group " + group + " is " + description.groupState() + " with "
                            + description.members().size() + " members; stop its consumers before resetting offsets");
                });
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (OffsetReset.Move move : moves) {
            if (move.to() != null) offsets.put(new TopicPartition(move.topic(), move.partition()), move.to());
        }
        AdminResults.await(admin.alterShareGroupOffsets(group, offsets).all());
    }

    private List<ShareOffsets.Entry> offsets() {
        return ShareGroupLookup.find(admin, group)
                .map(description -> ShareOffsets.of(nodeClient, description.coordinator(), List.of(group)))
                .orElse(List.of());
    }
}
