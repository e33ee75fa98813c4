package io.chronik.queues.state;

import static java.util.Objects.requireNonNull;

import io.chronik.server.recovery.InternalFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongBiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordSerde;
import org.apache.kafka.coordinator.share.ShareGroupOffset;
import org.apache.kafka.coordinator.share.metrics.ShareCoordinatorMetrics;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.timeline.SnapshotRegistry;

/// The states in `__share_group_state`, for a recovery of stopped nodes. A partition that has lost its last records
/// gives their offsets to new ones, which a state that calls those offsets finished would skip.
public final class StoredShareStates implements InternalFormats.ShareStates {
    private final ShareCoordinatorRecordSerde serde = new ShareCoordinatorRecordSerde();

    @Override
    public List<Rewind> rewind(List<SimpleRecord> records, ToLongBiFunction<Uuid, Integer> endOffsets, long nowMs) {
        StateRecords states = replay(records);
        List<Rewind> rewinds = new ArrayList<>();
        for (SharePartitionKey key : states.keys()) {
            ShareGroupOffset state = requireNonNull(states.stateOf(key));
            long endOffset = endOffsets.applyAsLong(key.topicId(), key.partition());
            long reached = StateCut.reachedOffset(state);
            if (reached <= endOffset) continue;
            CoordinatorRecord snapshot = states.snapshot(key, state, endOffset, states.historyOf(key), nowMs);
            var stored = new SimpleRecord(serde.serializeKey(snapshot), serde.serializeValue(snapshot));
            rewinds.add(new Rewind(key.groupId(), key.topicId(), key.partition(), reached, stored));
        }
        return rewinds;
    }

    private StateRecords replay(List<SimpleRecord> records) {
        StateRecords states = new StateRecords(
                new CoordinatorSettings(Map.of()).library(),
                new SnapshotRegistry(new LogContext()),
                new ShareCoordinatorMetrics(),
                new TopicPartition(Topic.SHARE_GROUP_STATE_TOPIC_NAME, 0),
                Time.SYSTEM);
        for (SimpleRecord record : records) {
            try {
                states.replay(states.endOffset(), serde.deserialize(record.key(), record.value()));
            } catch (RuntimeException unreadable) {
                // The coordinator skips it too, and reports it.
            }
        }
        return states;
    }
}
