package io.chronik.queues.state;

import static java.util.Objects.requireNonNull;

import io.chronik.queues.partition.stored.StateExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.share.ShardStates;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordHelpers;
import org.apache.kafka.coordinator.share.ShareCoordinatorShard;
import org.apache.kafka.coordinator.share.ShareGroupOffset;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotKey;
import org.apache.kafka.coordinator.share.generated.ShareUpdateKey;
import org.apache.kafka.coordinator.share.metrics.ShareCoordinatorMetrics;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.apache.kafka.timeline.TimelineHashMap;
import org.apache.kafka.timeline.TimelineLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/// The share partitions in one partition of the state topic, as its records describe them. Kafka's shard holds
/// Kafka's part. This adds the extension, the [ReadHistory], and where in the log each share partition's state begins.
///
/// All of it is rolled back together when a write fails. Used by one thread at a time.
final class StateRecords {
    private static final int RANGE_BYTES = 40;

    /// @param snapshotOffset no record before it is needed for this share partition
    private record Entry(long snapshotOffset, StateExtension extension, ReadHistory history, long heapBytes) {}

    private final ShareCoordinatorShard library;
    private final TimelineHashMap<SharePartitionKey, Entry> entries;
    private final TimelineLong endOffset;
    private final TimelineLong heapBytes;

    StateRecords(
            ShareCoordinatorConfig config,
            SnapshotRegistry snapshots,
            ShareCoordinatorMetrics metrics,
            TopicPartition partition,
            Time time) {
        this.library = new ShareCoordinatorShard.Builder(config)
                .withSnapshotRegistry(snapshots)
                .withLogContext(new Unlogged())
                .withCoordinatorMetrics(metrics)
                .withTopicPartition(partition)
                .withTime(time)
                .build();
        this.entries = new TimelineHashMap<>(snapshots, 0);
        this.endOffset = new TimelineLong(snapshots);
        this.heapBytes = new TimelineLong(snapshots);
        endOffset.set(0);
        heapBytes.set(0);
    }

    /// Kafka's shard logs an error for each request that it rejects, such as a former leader's. The response says as
    /// much.
    private static final class Unlogged extends LogContext {
        @Override
        public Logger logger(Class<?> type) {
            return NOPLogger.NOP_LOGGER;
        }
    }

    /// A group id can outgrow its request when invalid UTF-8 in it is replaced.
    static boolean canStore(String groupId) {
        return !groupId.isEmpty() && Utils.utf8Length(groupId) <= Short.MAX_VALUE;
    }

    ShareCoordinatorShard library() {
        return library;
    }

    void replay(long offset, CoordinatorRecord record) {
        ApiMessage value = record.value() == null ? null : record.value().message();
        StateExtension extension = value == null ? StateExtension.NONE : StateTags.extensionOf(value);
        Optional<ReadHistory> history = value == null ? Optional.empty() : StateTags.historyOf(value);
        library.replay(offset, -1, (short) -1, record);
        endOffset.set(offset + 1);
        if (record.key() instanceof ShareSnapshotKey stored) {
            SharePartitionKey key =
                    SharePartitionKey.getInstance(stored.groupId(), stored.topicId(), stored.partition());
            if (value == null) uncount(entries.remove(key));
            else put(key, offset, extension, history.orElse(ReadHistory.NONE));
        } else if (record.key() instanceof ShareUpdateKey stored) {
            SharePartitionKey key =
                    SharePartitionKey.getInstance(stored.groupId(), stored.topicId(), stored.partition());
            // Without an entry, the snapshot before this update has been pruned, and a later one follows.
            Entry entry = entries.get(key);
            if (entry != null)
                put(key, entry.snapshotOffset(), entry.extension().merge(extension), history.orElse(entry.history()));
        }
    }

    private void put(SharePartitionKey key, long snapshotOffset, StateExtension extension, ReadHistory history) {
        long rangeCount = requireNonNull(stateOf(key)).stateBatches().size();
        Entry entry = new Entry(snapshotOffset, extension, history, RANGE_BYTES * rangeCount + extension.heapBytes());
        uncount(entries.put(key, entry));
        heapBytes.set(heapBytes.get() + entry.heapBytes());
    }

    private void uncount(@Nullable Entry replaced) {
        if (replaced != null) heapBytes.set(heapBytes.get() - replaced.heapBytes());
    }

    /// An estimate for the ranges and extensions. The fixed part of a state is counted with its group.
    long heapBytes() {
        return heapBytes.get();
    }

    /// A copy.
    List<SharePartitionKey> keys() {
        return new ArrayList<>(entries.keySet());
    }

    int count() {
        return entries.size();
    }

    @Nullable
    ShareGroupOffset stateOf(SharePartitionKey key) {
        return ShardStates.of(library, key);
    }

    StateExtension extensionOf(SharePartitionKey key) {
        Entry entry = entries.get(key);
        return entry == null ? StateExtension.NONE : entry.extension();
    }

    ReadHistory historyOf(SharePartitionKey key) {
        Entry entry = entries.get(key);
        return entry == null ? ReadHistory.NONE : entry.history();
    }

    /// `key` must be one of [#keys()].
    long snapshotOffsetOf(SharePartitionKey key) {
        return requireNonNull(entries.get(key)).snapshotOffset();
    }

    /// The offset after the last record.
    long endOffset() {
        return endOffset.get();
    }

    /// The records before this offset are redundant.
    long firstNeededOffset() {
        long first = endOffset();
        for (Entry entry : entries.values()) first = Math.min(first, entry.snapshotOffset());
        return first;
    }

    /// A record that replaces all earlier ones of `key`, and changes nothing.
    CoordinatorRecord snapshot(SharePartitionKey key, long nowMs) {
        return snapshot(key, requireNonNull(stateOf(key)), Long.MAX_VALUE, historyOf(key), nowMs);
    }

    /// A snapshot with `state` and `history`, and without the offsets from `endOffset` on.
    CoordinatorRecord snapshot(
            SharePartitionKey key, ShareGroupOffset state, long endOffset, ReadHistory history, long nowMs) {
        CoordinatorRecord record = ShareCoordinatorRecordHelpers.newShareSnapshotRecord(
                key.groupId(),
                key.topicId(),
                key.partition(),
                StateCut.before(state, endOffset)
                        .builderSupplier()
                        .setSnapshotEpoch(state.snapshotEpoch() + 1)
                        .setWriteTimestamp(nowMs)
                        .build());
        StateTags.withExtension(record.value().message(), extensionOf(key).before(endOffset));
        StateTags.withHistory(record.value().message(), history);
        return record;
    }
}
