package io.chronik.groups.coordinator;

import io.chronik.server.recovery.InternalFormats;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;

/// The offset commits in `__consumer_offsets`, in Kafka's format, for a recovery of stopped nodes.
public final class StoredOffsets implements InternalFormats.Offsets {
    /// The record types 0 and 1 have the same key.
    private static final short LAST_COMMIT_TYPE = 1;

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
        return new InternalFormats.Offsets.Commit(parsed.offset(), parsed.topicId());
    }

    @Override
    public ByteBuffer withOffset(ByteBuffer value, long offset) {
        short version = value.getShort();
        OffsetCommitValue parsed = new OffsetCommitValue(new ByteBufferAccessor(value), version);
        return MessageUtil.toVersionPrefixedByteBuffer(
                version, parsed.setOffset(offset).setLeaderEpoch(-1));
    }
}
