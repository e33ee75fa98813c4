package io.chronik.queues.state;

import io.chronik.queues.partition.stored.StateExtension;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordSerde;
import org.apache.kafka.coordinator.share.ShareGroupOffset;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotKey;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotValue;
import org.apache.kafka.coordinator.share.generated.ShareUpdateKey;
import org.apache.kafka.coordinator.share.generated.ShareUpdateValue;
import org.jspecify.annotations.Nullable;

/// One record of `__share_group_state`, for `chronik log dump`.
///
/// @param kind `snapshot`, `update` or `tombstone`
/// @param state null in a tombstone
public record DecodedStateRecord(
        String kind,
        String group,
        String topicId,
        int partition,
        @Nullable State state) {
    /// @param stateEpoch null in an update
    /// @param extension null if the record has none
    public record State(
            @Nullable Integer stateEpoch,
            int leaderEpoch,
            long startOffset,
            List<Range> ranges,
            @Nullable StateExtension extension) {}

    /// Kafka's state batch.
    public record Range(long firstOffset, long lastOffset, int deliveryState, int deliveryCount) {}

    /// Empty if the record is not one of that topic, or has a later format. Consumes the buffers.
    public static Optional<DecodedStateRecord> of(@Nullable ByteBuffer key, @Nullable ByteBuffer value) {
        if (key == null) return Optional.empty();
        try {
            CoordinatorRecord record = new ShareCoordinatorRecordSerde().deserialize(key, value);
            State state = record.value() == null ? null : stateOf(record.value().message());
            return switch (record.key()) {
                case ShareSnapshotKey id -> decoded("snapshot", id.groupId(), id.topicId(), id.partition(), state);
                case ShareUpdateKey id -> decoded("update", id.groupId(), id.topicId(), id.partition(), state);
                default -> Optional.empty();
            };
        } catch (RuntimeException unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<DecodedStateRecord> decoded(
            String kind, String group, Uuid topicId, int partition, @Nullable State state) {
        return Optional.of(new DecodedStateRecord(
                state == null ? "tombstone" : kind, group, topicId.toString(), partition, state));
    }

    private static State stateOf(ApiMessage value) {
        ShareGroupOffset stored = value instanceof ShareSnapshotValue snapshot
                ? ShareGroupOffset.fromRecord(snapshot)
                : ShareGroupOffset.fromRecord((ShareUpdateValue) value);
        StateExtension extension = StateTags.extensionOf(value);
        return new State(
                value instanceof ShareSnapshotValue ? Integer.valueOf(stored.stateEpoch()) : null,
                stored.leaderEpoch(),
                stored.startOffset(),
                stored.stateBatches().stream()
                        .map(range -> new Range(
                                range.firstOffset(), range.lastOffset(), range.deliveryState(), range.deliveryCount()))
                        .toList(),
                extension.isNone() ? null : extension);
    }
}
