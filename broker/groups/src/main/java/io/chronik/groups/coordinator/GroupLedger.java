package io.chronik.groups.coordinator;

import io.chronik.base.MemoryPool;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupRegularExpressionKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupRegularExpressionValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.GroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.LegacyOffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.LegacyOffsetCommitValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.jspecify.annotations.Nullable;

/// The estimated heap of the groups in one partition of `__consumer_offsets`. Kafka's coordinator does not expose its
/// state, so this follows the same records. The members of a classic group take memory before any record names them,
/// so they are also reported when they have joined. It also keeps the [StoredTopology] of each streams group, whose
/// description the coordinator does not read, and the producer epochs of open transactions. Any thread.
final class GroupLedger {
    /// The kinds of record that a group has, each with any number of keys.
    enum Part {
        OFFSET,
        SHARE_STATES,
        GROUP,
        MEMBER,
        TARGET_ASSIGNMENT,
        CURRENT_ASSIGNMENT,
        TOPOLOGY,
        EXPECTED_TASKS,
        TASK_OFFSETS,
        TASK_END_OFFSETS,
        REGEX;

        /// A 64-bit hash (FNV-1a) stands for the key, which would take more memory than the ledger may.
        long key(String name, int partition) {
            long hash = (0xcbf29ce484222325L ^ name().hashCode()) * 0x100000001b3L;
            for (int i = 0; i < name.length(); i++) hash = (hash ^ name.charAt(i)) * 0x100000001b3L;
            return (hash * 0x100000001b3L ^ partition) * 0x100000001b3L;
        }

        long key(String name) {
            return key(name, 0);
        }
    }

    private static final class Group {
        final Map<Long, Integer> parts = HashMap.newHashMap(2);
        final Map<Long, Integer> classicMembers = HashMap.newHashMap(1);
        long bytes;
        boolean wasAssigned;
        /// The generation of the latest join. The record of an earlier generation may reach the log after it.
        int joinedGeneration;

        @Nullable
        StoredTopology topology;
    }

    private record OffsetKey(String group, long key) {}

    private final MemoryPool pool;
    private final Map<String, Group> groups = new HashMap<>();
    /// The offsets of open transactions, by producer id.
    private final Map<Long, Map<OffsetKey, Integer>> pending = new HashMap<>();
    private final Map<Long, Short> producerEpochs = new HashMap<>();
    private long bytes;
    private boolean counted;

    GroupLedger(MemoryPool pool) {
        this.pool = pool;
    }

    /// The partition is loaded: from now on it counts in the pool.
    synchronized void open() {
        counted = true;
        pool.addLoaded(bytes);
    }

    synchronized void close() {
        if (counted) pool.add(-bytes);
        counted = false;
    }

    /// 0 when there is no such group.
    synchronized long bytesOf(String groupId) {
        Group group = groups.get(groupId);
        return group == null ? 0 : group.bytes;
    }

    /// 0 when the group has no such part.
    synchronized long bytesOf(String groupId, long key) {
        Group group = groups.get(groupId);
        if (group == null) return 0;
        Integer known = group.parts.get(key);
        return known != null ? known : group.classicMembers.getOrDefault(key, 0);
    }

    /// Whether a member of this consumer group has ever been assigned a partition.
    synchronized boolean wasAssigned(String groupId) {
        Group group = groups.get(groupId);
        return group != null && group.wasAssigned;
    }

    /// The coordinator has created a group without writing a record. It writes a tombstone when it drops the group.
    synchronized void onCreated(String groupId) {
        group(groupId);
    }

    /// The member counts until a record of this generation or a later one does not list it.
    synchronized void onJoined(String groupId, String memberId, int generation, long memberBytes) {
        Group group = group(groupId);
        group.joinedGeneration = generation;
        put(group, group.classicMembers, Part.MEMBER.key(memberId), memberBytes);
    }

    synchronized Optional<StoredTopology> topology(String groupId) {
        return Optional.ofNullable(groups.get(groupId)).map(group -> group.topology);
    }

    /// Enters what a streams group takes without a record: a member's `taskOffsets`, which count until it is removed,
    /// and the expected size of the first assignment, which counts until that is written.
    synchronized void onStreamsHeartbeat(
            String groupId, String memberId, Map<Long, Long> taskOffsets, long tasksBytes) {
        if (bytesOf(groupId, Part.MEMBER.key(memberId)) == 0) return;
        taskOffsets.forEach((key, offsetsBytes) -> set(groupId, key, offsetsBytes));
        if (!wasAssigned(groupId)) set(groupId, Part.EXPECTED_TASKS.key(""), tasksBytes);
    }

    /// `producerId` is that of the record's transaction, or -1.
    synchronized void onRecord(long producerId, CoordinatorRecord record) {
        ApiMessage value = record.value() == null ? null : record.value().message();
        ShareAdmission.entryOf(record.key(), value)
                .ifPresent(entry -> set(entry.groupId(), entry.key(), entry.bytes()));
        switch (record.key()) {
            case OffsetCommitKey key -> onOffset(producerId, key.group(), key.topic(), key.partition(), value);
            case LegacyOffsetCommitKey key -> onOffset(producerId, key.group(), key.topic(), key.partition(), value);
            case GroupMetadataKey key -> onClassicGroup(key.group(), (GroupMetadataValue) value);
            case ConsumerGroupMetadataKey key -> {
                if (value == null) onGroupTombstone(key.groupId());
                else set(key.groupId(), Part.GROUP.key(""), GroupCosts.CONSUMER_GROUP_BYTES);
            }
            case ShareGroupMetadataKey key -> {
                if (value == null) onGroupTombstone(key.groupId());
                else set(key.groupId(), Part.GROUP.key(""), ShareAdmission.GROUP_BYTES);
            }
            case ConsumerGroupMemberMetadataKey key ->
                set(
                        key.groupId(),
                        Part.MEMBER.key(key.memberId()),
                        value instanceof ConsumerGroupMemberMetadataValue member ? bytesOf(key, member) : 0);
            case ConsumerGroupTargetAssignmentMemberKey key ->
                onTarget(key, (ConsumerGroupTargetAssignmentMemberValue) value);
            case ConsumerGroupCurrentMemberAssignmentKey key ->
                set(
                        key.groupId(),
                        Part.CURRENT_ASSIGNMENT.key(key.memberId()),
                        value instanceof ConsumerGroupCurrentMemberAssignmentValue current ? bytesOf(current) : 0);
            case ConsumerGroupRegularExpressionKey key ->
                set(
                        key.groupId(),
                        Part.REGEX.key(key.regularExpression()),
                        value instanceof ConsumerGroupRegularExpressionValue resolved
                                ? GroupCosts.topicNames(resolved.topics())
                                : 0);
            default -> onStreamsRecord(record.key(), value);
        }
    }

    private void onStreamsRecord(ApiMessage recordKey, @Nullable ApiMessage value) {
        switch (recordKey) {
            case StreamsGroupMetadataKey key -> {
                if (value == null) onGroupTombstone(key.groupId());
                else set(key.groupId(), Part.GROUP.key(""), StreamsCosts.GROUP_BYTES);
            }
            case StreamsGroupTopologyKey key -> onTopology(key.groupId(), (StreamsGroupTopologyValue) value);
            case StreamsGroupMemberMetadataKey key -> {
                if (value instanceof StreamsGroupMemberMetadataValue member) {
                    set(key.groupId(), Part.MEMBER.key(key.memberId()), StreamsCosts.member(key, member));
                } else {
                    for (Part part : List.of(Part.MEMBER, Part.TASK_OFFSETS, Part.TASK_END_OFFSETS))
                        set(key.groupId(), part.key(key.memberId()), 0);
                }
            }
            case StreamsGroupTargetAssignmentMemberKey key -> {
                long targetBytes = value instanceof StreamsGroupTargetAssignmentMemberValue target
                        ? StreamsCosts.target(target)
                        : 0;
                set(key.groupId(), Part.TARGET_ASSIGNMENT.key(key.memberId()), targetBytes);
                if (targetBytes == 0) return;
                group(key.groupId()).wasAssigned = true;
                set(key.groupId(), Part.EXPECTED_TASKS.key(""), 0);
            }
            case StreamsGroupCurrentMemberAssignmentKey key ->
                set(
                        key.groupId(),
                        Part.CURRENT_ASSIGNMENT.key(key.memberId()),
                        value instanceof StreamsGroupCurrentMemberAssignmentValue current
                                ? StreamsCosts.current(current)
                                : 0);
            default -> {} // Small, and one for each group.
        }
    }

    /// The tombstone of a topology is the last record of its group.
    private void onTopology(String groupId, @Nullable StreamsGroupTopologyValue value) {
        if (value != null) {
            StoredTopology topology = new StoredTopology(value);
            group(groupId).topology = topology;
            set(groupId, Part.TOPOLOGY.key(""), StreamsCosts.topology(value) + topology.descriptionBytes());
            return;
        }
        Group group = groups.get(groupId);
        if (group == null) return;
        group.topology = null;
        group.wasAssigned = false;
        set(groupId, Part.TOPOLOGY.key(""), 0);
        set(groupId, Part.EXPECTED_TASKS.key(""), 0);
        onGroupTombstone(groupId);
    }

    /// Does nothing for a batch without a producer.
    synchronized void onBatch(long producerId, short producerEpoch) {
        if (producerId != RecordBatch.NO_PRODUCER_ID) producerEpochs.put(producerId, producerEpoch);
    }

    /// Empty if the producer has no open transaction here.
    synchronized Optional<Short> producerEpoch(long producerId) {
        return Optional.ofNullable(producerEpochs.get(producerId));
    }

    synchronized void onTransactionEnd(long producerId, boolean committed) {
        producerEpochs.remove(producerId);
        Map<OffsetKey, Integer> offsets = pending.remove(producerId);
        if (offsets == null) return;
        offsets.forEach((offset, offsetBytes) -> {
            add(-offsetBytes);
            if (committed) set(offset.group(), offset.key(), offsetBytes);
        });
    }

    private void onOffset(long producerId, String groupId, String topic, int partition, @Nullable ApiMessage value) {
        long key = Part.OFFSET.key(topic, partition);
        if (value == null) {
            set(groupId, key, 0);
            // A tombstone also removes the offset from open transactions.
            for (Map<OffsetKey, Integer> offsets : pending.values()) {
                Integer removed = offsets.remove(new OffsetKey(groupId, key));
                if (removed != null) add(-removed);
            }
            return;
        }
        String metadata = value instanceof OffsetCommitValue offset
                ? offset.metadata()
                : ((LegacyOffsetCommitValue) value).metadata();
        int offsetBytes = (int) GroupCosts.offset(topic, partition, metadata);
        if (producerId == RecordBatch.NO_PRODUCER_ID) {
            set(groupId, key, offsetBytes);
            return;
        }
        group(groupId);
        Integer before =
                pending.computeIfAbsent(producerId, _ -> new HashMap<>()).put(new OffsetKey(groupId, key), offsetBytes);
        add(offsetBytes - (before == null ? 0 : before));
    }

    private void onClassicGroup(String groupId, @Nullable GroupMetadataValue value) {
        if (value == null) {
            onGroupTombstone(groupId);
            return;
        }
        Group group = group(groupId);
        Map<Long, Integer> joined = new HashMap<>(group.classicMembers);
        if (value.generation() >= group.joinedGeneration) forgetClassicMembers(group);
        long assignmentBytes = 0;
        for (GroupMetadataValue.MemberMetadata member : value.members()) {
            long key = Part.MEMBER.key(member.memberId());
            // The record has only the protocol that was chosen; the member keeps all that it offered.
            long recorded = GroupCosts.member(groupId, member.memberId(), member.groupInstanceId(), member.clientId())
                    + GroupCosts.protocol(value.protocol(), member.subscription());
            put(group, group.classicMembers, key, Math.max(recorded, joined.getOrDefault(key, 0)));
            assignmentBytes += member.assignment().length;
        }
        set(groupId, Part.GROUP.key(""), assignmentBytes + GroupCosts.text(value.protocolType()));
    }

    /// A group that changes its protocol gets a tombstone too, and keeps its offsets.
    private void onGroupTombstone(String groupId) {
        Group group = groups.get(groupId);
        if (group == null) return;
        forgetClassicMembers(group);
        group.joinedGeneration = 0;
        set(groupId, Part.GROUP.key(""), 0);
        if (!group.parts.isEmpty()) return;
        groups.remove(groupId);
        add(-group.bytes);
    }

    private void forgetClassicMembers(Group group) {
        for (long key : List.copyOf(group.classicMembers.keySet())) put(group, group.classicMembers, key, 0);
    }

    private void onTarget(
            ConsumerGroupTargetAssignmentMemberKey key, @Nullable ConsumerGroupTargetAssignmentMemberValue value) {
        long targetBytes = value == null
                ? 0
                : value.topicPartitions().stream()
                        .mapToLong(
                                topic -> GroupCosts.assigned(topic.partitions().size()))
                        .sum();
        set(key.groupId(), Part.TARGET_ASSIGNMENT.key(key.memberId()), targetBytes);
        if (targetBytes > 0) group(key.groupId()).wasAssigned = true;
    }

    private static long bytesOf(ConsumerGroupMemberMetadataKey key, ConsumerGroupMemberMetadataValue member) {
        long memberBytes = GroupCosts.member(key.groupId(), key.memberId(), member.instanceId(), member.clientId())
                + GroupCosts.text(member.rackId())
                + GroupCosts.text(member.subscribedTopicRegex())
                + GroupCosts.topicNames(member.subscribedTopicNames());
        if (member.classicMemberMetadata() == null) return memberBytes;
        return memberBytes
                + member.classicMemberMetadata().supportedProtocols().stream()
                        .mapToLong(protocol -> GroupCosts.protocol(protocol.name(), protocol.metadata()))
                        .sum();
    }

    private static long bytesOf(ConsumerGroupCurrentMemberAssignmentValue current) {
        return Stream.concat(current.assignedPartitions().stream(), current.partitionsPendingRevocation().stream())
                .mapToLong(topic -> GroupCosts.assigned(topic.partitions().size()))
                .sum();
    }

    /// 0 removes the part.
    private void set(String groupId, long key, long partBytes) {
        Group group = partBytes == 0 ? groups.get(groupId) : group(groupId);
        if (group != null) put(group, group.parts, key, partBytes);
    }

    private void put(Group group, Map<Long, Integer> parts, long key, long partBytes) {
        int after = (int) Math.min(partBytes, Integer.MAX_VALUE);
        Integer before = after == 0 ? parts.remove(key) : parts.put(key, after);
        long growth = (long) after - (before == null ? 0 : before);
        group.bytes += growth;
        add(growth);
    }

    private Group group(String groupId) {
        return groups.computeIfAbsent(groupId, _ -> {
            Group group = new Group();
            group.bytes = GroupCosts.group(groupId);
            add(group.bytes);
            return group;
        });
    }

    private void add(long growth) {
        bytes += growth;
        if (counted) pool.add(growth);
    }
}
