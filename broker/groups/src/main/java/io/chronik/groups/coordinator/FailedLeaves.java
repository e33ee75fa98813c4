package io.chronik.groups.coordinator;

import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.GroupCoordinator;

/// Kafka's coordinator cancels a member's session timeout when it decides on its leave. If that write fails, the member
/// is back without one, and would keep its partitions for ever. This starts the timeout again. Any thread.
enum FailedLeaves {
    CONSUMER("scheduleConsumerGroupSessionTimeout"),
    SHARE("scheduleShareGroupSessionTimeout"),
    STREAMS("scheduleStreamsGroupSessionTimeout");

    private static final Set<Errors> OF_WRITES =
            Set.of(Errors.COORDINATOR_NOT_AVAILABLE, Errors.NOT_COORDINATOR, Errors.UNKNOWN_SERVER_ERROR);

    /// The name of a method of Kafka's `GroupMetadataManager`.
    final String method;

    FailedLeaves(String method) {
        this.method = method;
    }

    /// A timeout does nothing if its member is gone, and a coordinator that loads starts those of all members.
    void onHeartbeat(GroupCoordinator library, String groupId, String memberId, int memberEpoch, short errorCode) {
        if (memberEpoch >= 0 || !OF_WRITES.contains(Errors.forCode(errorCode))) return;
        var partition = new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, library.partitionFor(groupId));
        var _ = CoordinatorInternals.runtime(library).scheduleReadOperation("failed-leave", partition, (shard, _) -> {
            CoordinatorInternals.startTimeout(shard, method, groupId, memberId);
            return memberId;
        });
    }
}
