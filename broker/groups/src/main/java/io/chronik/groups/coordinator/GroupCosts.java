package io.chronik.groups.coordinator;

import io.chronik.groups.coordinator.request.RequestTexts;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/// Estimates of the heap that the parts of a group take: in Kafka's coordinator, in the [GroupLedger], and while
/// monitoring looks at them. They are rounded up from what `testing/integration-tests/limits.sh` measures. A character
/// counts as two bytes, which it takes in a string that is not Latin-1.
final class GroupCosts {
    private static final long GROUP_BYTES = 2_000;
    /// What a group of the consumer protocol (KIP-848) takes in addition.
    static final long CONSUMER_GROUP_BYTES = 2_500;
    private static final long OFFSET_BYTES = 350;
    /// The offsets of one topic share a map, which is counted with partition 0.
    private static final long OFFSET_TOPIC_BYTES = 200;
    private static final long MEMBER_BYTES = 1_500;
    private static final long PROTOCOL_BYTES = 200;
    private static final long TOPIC_NAME_BYTES = 200;
    private static final long ASSIGNED_TOPIC_BYTES = 300;
    /// A partition is in a member's target assignment and in its current one.
    private static final long ASSIGNED_PARTITION_BYTES = 130;

    private GroupCosts() {}

    /// The id is also in the group's log prefix and in the keys of its timers.
    static long group(String id) {
        return GROUP_BYTES + 3 * text(id);
    }

    static long offset(String topic, int partition, @Nullable String metadata) {
        return OFFSET_BYTES + text(metadata) + (partition == 0 ? OFFSET_TOPIC_BYTES + topic.length() : 0);
    }

    /// A member id begins with the instance id or the client id, and is kept in several places.
    static long member(String groupId, String memberId, @Nullable String instanceId, @Nullable String clientId) {
        long idBytes =
                Math.max(text(memberId), text(instanceId == null ? clientId : instanceId) + 2L * RequestTexts.ID_BYTES);
        return MEMBER_BYTES + 2 * text(groupId) + 3 * idBytes + text(instanceId) + 2 * text(clientId);
    }

    static long protocol(@Nullable String name, byte[] metadata) {
        return PROTOCOL_BYTES + 2 * text(name) + metadata.length;
    }

    static long topicNames(Collection<String> names) {
        long bytes = 0;
        for (String name : names) bytes += TOPIC_NAME_BYTES + text(name);
        return bytes;
    }

    /// The cost of one topic, in either a target or a current assignment.
    static long assigned(int partitions) {
        return ASSIGNED_TOPIC_BYTES + ASSIGNED_PARTITION_BYTES * partitions;
    }

    static long text(@Nullable String text) {
        return text == null ? 0 : 2L * text.length();
    }
}
