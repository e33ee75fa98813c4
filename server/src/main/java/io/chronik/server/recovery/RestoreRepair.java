package io.chronik.server.recovery;

import io.chronik.log.read.LogView;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.ToLongBiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/// The records that a partition of an internal topic needs after a restore from a backup, before its coordinator loads
/// it. The partitions of a backup were copied at different times, as those of [LogRepair] survived to different points.
///
/// - Group offsets and share group states beyond a partition's restored end move back to it.
/// - Commits lose their leader epoch. A downloaded log has new epochs, so a consumer would take it for truncated.
/// - The members of all groups are removed, or new members would wait for their sessions to expire.
/// - The schema registry skips ids, because records may carry ids that the backup lacks.
///
/// Repeating a repair is harmless. The record formats are services of the features that own the topics.
public final class RestoreRepair {
    /// @param rewound the offsets that `records` move back
    public record Result(List<SimpleRecord> records, List<LogRepair.RewoundOffset> rewound) {}

    private final ClusterImage image;
    private final ToLongBiFunction<Uuid, Integer> endOffsets;
    private final long nowMs;
    private final List<SimpleRecord> records = new ArrayList<>();
    private final List<LogRepair.RewoundOffset> rewound = new ArrayList<>();

    private RestoreRepair(ClusterImage image, ToLongBiFunction<Uuid, Integer> endOffsets, long nowMs) {
        this.image = image;
        this.endOffsets = endOffsets;
        this.nowMs = nowMs;
    }

    /// Blocks on the disk. `endOffsets` gives `Long.MAX_VALUE` for a partition that was not restored.
    public static Result of(
            String topic, LogView log, ClusterImage image, ToLongBiFunction<Uuid, Integer> endOffsets, long nowMs)
            throws IOException {
        RestoreRepair repair = new RestoreRepair(image, endOffsets, nowMs);
        switch (topic) {
            case Topic.GROUP_METADATA_TOPIC_NAME -> repair.repairGroups(log);
            case Topic.SHARE_GROUP_STATE_TOPIC_NAME -> repair.rewindShareStates(log);
            case InternalTopics.SCHEMAS ->
                repair.records.addAll(
                        format(InternalFormats.SchemaIds.class).skip(NewestValues.of(log), LogRepair.SCHEMA_ID_SKIP));
            default -> {}
        }
        return new Result(repair.records, repair.rewound);
    }

    private void repairGroups(LogView log) throws IOException {
        InternalFormats.Groups groups = format(InternalFormats.Groups.class);
        Map<ByteBuffer, ByteBuffer> state = NewestValues.of(log);
        records.addAll(groups.removeMembers(state, nowMs));
        state.forEach((key, value) -> LogRepair.parsed(
                        () -> groups.key(key.duplicate()).map(of -> renewed(groups, of, value)))
                .ifPresent(commit -> records.add(new SimpleRecord(nowMs, key, commit))));
    }

    private ByteBuffer renewed(InternalFormats.Groups groups, InternalFormats.Offsets.Key key, ByteBuffer value) {
        InternalFormats.Offsets.Commit commit = groups.commit(value.duplicate());
        TopicPartition partition = key.partition();
        long endOffset = image.topic(partition.topic())
                .filter(topic -> commit.topicId().equals(Uuid.ZERO_UUID)
                        || commit.topicId().equals(topic.id()))
                .map(topic -> endOffsets.applyAsLong(topic.id(), partition.partition()))
                .orElse(Long.MAX_VALUE);
        if (commit.offset() > endOffset) {
            rewound.add(new LogRepair.RewoundOffset(
                    key.group(), partition.topic(), partition.partition(), commit.offset(), endOffset));
        }
        return groups.renewed(value.duplicate(), Math.min(commit.offset(), endOffset), nowMs);
    }

    private void rewindShareStates(LogView log) throws IOException {
        List<SimpleRecord> all = new ArrayList<>();
        NewestValues.forEach(
                log,
                (_, record) -> all.add(
                        new SimpleRecord(Utils.toNullableArray(record.key()), Utils.toNullableArray(record.value()))));
        for (var rewind : format(InternalFormats.ShareStates.class).rewind(all, endOffsets, nowMs)) {
            records.add(rewind.snapshot());
            rewound.add(new LogRepair.RewoundOffset(
                    rewind.group(),
                    image.topic(rewind.topicId())
                            .map(TopicImage::name)
                            .orElse(rewind.topicId().toString()),
                    rewind.partition(),
                    rewind.reachedOffset(),
                    endOffsets.applyAsLong(rewind.topicId(), rewind.partition())));
        }
    }

    private static <T> T format(Class<T> type) {
        return ServiceLoader.load(type, type.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "no jar on the class path provides " + type.getName() + "; reinstall Chronik"));
    }
}
