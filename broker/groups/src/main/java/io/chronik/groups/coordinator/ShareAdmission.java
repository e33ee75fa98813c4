package io.chronik.groups.coordinator;

import io.chronik.groups.coordinator.GroupLedger.Part;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMemberValue;
import org.jspecify.annotations.Nullable;

/// What share groups take of the groups' memory, and the [GroupAdmission] of their requests. The estimates are made as
/// in [GroupCosts].
record ShareAdmission(GroupAdmission admission) {
    static final long GROUP_BYTES = 2_500;

    /// The smallest state of a share partition. It is counted here, with its group, although the share coordinator
    /// may hold it on another node.
    private static final long STATE_BYTES = 700;

    <T> CompletableFuture<T> heartbeat(
            ShareGroupHeartbeatRequestData request, String clientId, Supplier<CompletableFuture<T>> heartbeat) {
        String groupId = request.groupId();
        GroupLedger ledger = admission.ledgerOf(groupId);
        List<String> topics = request.subscribedTopicNames();
        if (ledger == null || topics == null || request.memberEpoch() < 0) return heartbeat.get();
        long assignmentBytes = 0;
        long stateBytes = 0;
        for (String name : topics) {
            int partitions = partitionCount(name);
            assignmentBytes += 2 * GroupCosts.assigned(partitions);
            stateBytes += states(partitions);
        }
        long growth = member(groupId, request.memberId(), clientId, request.rackId(), topics)
                - ledger.bytesOf(groupId, Part.MEMBER.key(request.memberId()))
                + Math.max(0, GROUP_BYTES + assignmentBytes + stateBytes - ledger.bytesOf(groupId));
        return admission.admit(ledger, groupId, "A member of", growth, heartbeat);
    }

    <T> CompletableFuture<T> reset(AlterShareGroupOffsetsRequestData request, Supplier<CompletableFuture<T>> reset) {
        String groupId = request.groupId();
        GroupLedger ledger = admission.ledgerOf(groupId);
        if (ledger == null) return reset.get();
        long stateBytes = request.topics().stream()
                .mapToLong(topic -> states(partitionCount(topic.topicName())))
                .sum();
        long growth = stateBytes - ledger.bytesOf(groupId, Part.SHARE_STATES.key(""));
        return admission.admit(ledger, groupId, "An offset reset of", growth, reset);
    }

    private int partitionCount(String name) {
        return admission
                .image()
                .topic(name)
                .map(topic -> topic.partitions().size())
                .orElse(0);
    }

    /// A record of a share group, as the [GroupLedger] enters it. `bytes` is 0 for a tombstone.
    record Entry(String groupId, long key, long bytes) {}

    /// Empty for the records of other groups, and for those that take next to nothing.
    static Optional<Entry> entryOf(ApiMessage recordKey, @Nullable ApiMessage value) {
        return Optional.ofNullable(
                switch (recordKey) {
                    case ShareGroupMemberMetadataKey key ->
                        new Entry(
                                key.groupId(),
                                Part.MEMBER.key(key.memberId()),
                                value instanceof ShareGroupMemberMetadataValue member
                                        ? member(
                                                key.groupId(),
                                                key.memberId(),
                                                member.clientId(),
                                                member.rackId(),
                                                member.subscribedTopicNames())
                                        : 0);
                    case ShareGroupTargetAssignmentMemberKey key ->
                        new Entry(
                                key.groupId(),
                                Part.TARGET_ASSIGNMENT.key(key.memberId()),
                                value instanceof ShareGroupTargetAssignmentMemberValue target
                                        ? target.topicPartitions().stream()
                                                .mapToLong(topic -> GroupCosts.assigned(
                                                        topic.partitions().size()))
                                                .sum()
                                        : 0);
                    case ShareGroupCurrentMemberAssignmentKey key ->
                        new Entry(
                                key.groupId(),
                                Part.CURRENT_ASSIGNMENT.key(key.memberId()),
                                value instanceof ShareGroupCurrentMemberAssignmentValue current
                                        ? current.assignedPartitions().stream()
                                                .mapToLong(topic -> GroupCosts.assigned(
                                                        topic.partitions().size()))
                                                .sum()
                                        : 0);
                    case ShareGroupStatePartitionMetadataKey key ->
                        new Entry(
                                key.groupId(),
                                Part.SHARE_STATES.key(""),
                                value instanceof ShareGroupStatePartitionMetadataValue known
                                        ? Stream.concat(
                                                        known.initializingTopics().stream(),
                                                        known.initializedTopics().stream())
                                                .mapToLong(topic -> states(
                                                        topic.partitions().size()))
                                                .sum()
                                        : 0);
                    default -> null;
                });
    }

    private static long member(
            String groupId, String memberId, String clientId, @Nullable String rackId, List<String> topics) {
        return GroupCosts.member(groupId, memberId, null, clientId)
                + GroupCosts.text(rackId)
                + GroupCosts.topicNames(topics);
    }

    /// The cost of one topic.
    private static long states(int partitions) {
        return GroupCosts.assigned(partitions) + STATE_BYTES * partitions;
    }
}
