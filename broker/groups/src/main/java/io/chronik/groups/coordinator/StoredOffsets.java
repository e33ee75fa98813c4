package io.chronik.groups.coordinator;

import io.chronik.server.recovery.InternalFormats;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.coordinator.group.generated.CoordinatorRecordType;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;

/// The offset commits in `__consumer_offsets`, in Kafka's format, for a recovery of stopped nodes and a restore.
public final class StoredOffsets implements InternalFormats.Groups {
    /// The record types 0 and 1 have the same key.
    private static final short LAST_COMMIT_TYPE = 1;
    /// The records of one member, in the order in which the coordinator expects their tombstones.
    private static final List<CoordinatorRecordType> MEMBER_TYPES = List.of(
            CoordinatorRecordType.CONSUMER_GROUP_CURRENT_MEMBER_ASSIGNMENT,
            CoordinatorRecordType.SHARE_GROUP_CURRENT_MEMBER_ASSIGNMENT,
            CoordinatorRecordType.STREAMS_GROUP_CURRENT_MEMBER_ASSIGNMENT,
            CoordinatorRecordType.CONSUMER_GROUP_TARGET_ASSIGNMENT_MEMBER,
            CoordinatorRecordType.SHARE_GROUP_TARGET_ASSIGNMENT_MEMBER,
            CoordinatorRecordType.STREAMS_GROUP_TARGET_ASSIGNMENT_MEMBER,
            CoordinatorRecordType.CONSUMER_GROUP_MEMBER_METADATA,
            CoordinatorRecordType.SHARE_GROUP_MEMBER_METADATA,
            CoordinatorRecordType.STREAMS_GROUP_MEMBER_METADATA);

    @Override
    public Optional<InternalFormats.Offsets.Key> key(ByteBuffer key) {
        if (key.getShort() > LAST_COMMIT_TYPE) return Optional.empty();
        OffsetCommitKey parsed = new OffsetCommitKey(new ByteBufferAccessor(key), (short) 0);
        return Optional.of(new InternalFormats.Offsets.Key(
                parsed.group(), new TopicPartition(parsed.topic(), parsed.partition())));
    }

    @Override
    public InternalFormats.Offsets.Commit commit(ByteBuffer value) {
        short version = value.getShort();
        OffsetCommitValue parsed = new OffsetCommitValue(new ByteBufferAccessor(value), version);
        return new InternalFormats.Offsets.Commit(
                parsed.offset(), parsed.topicId(), parsed.leaderEpoch(), parsed.commitTimestamp());
    }

    @Override
    public ByteBuffer withOffset(ByteBuffer value, long offset) {
        short version = value.getShort();
        OffsetCommitValue parsed = new OffsetCommitValue(new ByteBufferAccessor(value), version);
        return MessageUtil.toVersionPrefixedByteBuffer(
                version, parsed.setOffset(offset).setLeaderEpoch(-1));
    }

    @Override
    public ByteBuffer renewed(ByteBuffer value, long offset, long nowMs) {
        short version = value.getShort();
        OffsetCommitValue parsed = new OffsetCommitValue(new ByteBufferAccessor(value), version);
        return MessageUtil.toVersionPrefixedByteBuffer(
                version, parsed.setOffset(offset).setLeaderEpoch(-1).setCommitTimestamp(nowMs));
    }

    @Override
    public ByteBuffer withTopic(ByteBuffer key, String topic) {
        key.getShort(); // The record type.
        return MessageUtil.toCoordinatorTypePrefixedByteBuffer(
                new OffsetCommitKey(new ByteBufferAccessor(key), (short) 0).setTopic(topic));
    }

    @Override
    public List<SimpleRecord> removeMembers(Map<ByteBuffer, ByteBuffer> state, long nowMs) {
        List<SimpleRecord> records = new ArrayList<>();
        for (CoordinatorRecordType type : MEMBER_TYPES) {
            for (ByteBuffer key : state.keySet()) {
                if (isOf(type, key)) records.add(new SimpleRecord(nowMs, key, null));
            }
        }
        state.forEach((key, value) -> {
            if (!isOf(CoordinatorRecordType.GROUP_METADATA, key)) return;
            emptied(value.duplicate(), nowMs).ifPresent(empty -> records.add(new SimpleRecord(nowMs, key, empty)));
        });
        return records;
    }

    private static boolean isOf(CoordinatorRecordType type, ByteBuffer key) {
        return key.remaining() >= Short.BYTES && key.getShort(key.position()) == type.id();
    }

    /// A classic group keeps its members in one record. Its offsets expire by the time since it became empty.
    private static Optional<ByteBuffer> emptied(ByteBuffer value, long nowMs) {
        try {
            short version = value.getShort();
            GroupMetadataValue group = new GroupMetadataValue(new ByteBufferAccessor(value), version);
            group.setGeneration(group.generation() + 1)
                    .setProtocol(null)
                    .setLeader(null)
                    .setMembers(List.of())
                    .setCurrentStateTimestamp(nowMs);
            return Optional.of(MessageUtil.toVersionPrefixedByteBuffer(version, group));
        } catch (RuntimeException unreadable) {
            return Optional.empty(); // The coordinator reports it.
        }
    }
}
