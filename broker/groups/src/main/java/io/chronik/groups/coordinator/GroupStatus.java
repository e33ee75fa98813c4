package io.chronik.groups.coordinator;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/// The committed state of a group at one moment, for monitoring. `type` is `classic`, `consumer` or `streams`;
/// `state` is Kafka's name for it, such as `Stable` or `PreparingRebalance`.
public record GroupStatus(String groupId, String type, String state, Set<String> memberIds, List<Offset> offsets) {
    public GroupStatus {
        offsets = List.copyOf(offsets);
    }

    public int memberCount() {
        return memberIds.size();
    }

    /// The next offset that the group will consume: the committed one, unless an unclean election has left that ahead.
    public record Offset(TopicPartition partition, long committedOffset) {}
}
