package io.chronik.server.recovery;

import io.chronik.host.isolation.JarAccess;
import io.chronik.log.read.LogView;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongBiFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// The records that a partition of an internal topic needs after a restore from a backup, before its coordinator loads
/// it. The partitions of a backup can end at different times, if one was stalled or the point is not a cut.
///
/// - Group offsets and share group states beyond a partition's restored end move back to it.
/// - Commits follow their topic id. Those of a topic that was not restored are removed, or a topic of the same name
///   would inherit them.
/// - Commits lose their leader epoch. A downloaded log has new epochs, so a consumer would take it for truncated.
/// - The members of all groups are removed, or new members would wait for their sessions to expire.
///
/// Repeating a repair is harmless. The record formats are services of the features that own the topics.
public final class RestoreRepair {
    /// @param rewound the offsets that `records` move back
    public record Result(List<SimpleRecord> records, List<OffsetRewinds.RewoundOffset> rewound) {}

    private static final Map<Class<?>, Object> FORMATS = new ConcurrentHashMap<>();

    private final ClusterImage image;
    private final OffsetRewinds rewinds;
    private final long nowMs;
    private final List<SimpleRecord> records = new ArrayList<>();

    private RestoreRepair(ClusterImage image, ToLongBiFunction<Uuid, Integer> endOffsets, long nowMs) {
        this.image = image;
        this.rewinds = new OffsetRewinds(image, endOffsets);
        this.nowMs = nowMs;
    }

    /// Blocks on the disk. `endOffsets` gives `Long.MAX_VALUE` for a partition that was not restored.
    public static Result of(
            String topic, LogView log, ClusterImage image, ToLongBiFunction<Uuid, Integer> endOffsets, long nowMs)
            throws IOException {
        if (topic.equals(Topic.GROUP_METADATA_TOPIC_NAME))
            return ofGroups(NewestValues.of(log), image, endOffsets, nowMs);
        if (!topic.equals(Topic.SHARE_GROUP_STATE_TOPIC_NAME)) return new Result(List.of(), List.of());
        OffsetRewinds rewinds = new OffsetRewinds(image, endOffsets);
        return new Result(
                rewinds.ofShareStates(log, format(InternalFormats.ShareStates.class), nowMs), rewinds.rewound());
    }

    /// @param state the newest value of each key in a partition of `__consumer_offsets`
    public static Result ofGroups(
            Map<ByteBuffer, ByteBuffer> state,
            ClusterImage image,
            ToLongBiFunction<Uuid, Integer> endOffsets,
            long nowMs) {
        RestoreRepair repair = new RestoreRepair(image, endOffsets, nowMs);
        repair.repairGroups(state);
        return new Result(repair.records, repair.rewinds.rewound());
    }

    private void repairGroups(Map<ByteBuffer, ByteBuffer> state) {
        InternalFormats.Groups groups = format(InternalFormats.Groups.class);
        records.addAll(groups.removeMembers(state, nowMs));
        Map<ByteBuffer, ByteBuffer> kept = new LinkedHashMap<>();
        List<ByteBuffer> vacated = new ArrayList<>();
        state.forEach((key, value) -> {
            var commit = LogRepair.parsed(() -> groups.key(key.duplicate())
                            .map(of -> new StoredCommit(of, groups.commit(value.duplicate()))))
                    .orElse(null);
            if (commit == null) return;
            String name = commit.key.partition().topic();
            // The coordinator moves the commits of a topic that is in the trash, or has got another id there.
            Uuid id = image.trash().currentId(commit.value.topicId());
            if (image.trash().topic(id).isPresent() || !id.equals(commit.value.topicId())) {
                kept.put(key, renewed(groups, commit, value, id, name));
                return;
            }
            TopicImage topic = topicOf(commit).orElse(null);
            boolean stays = topic != null && topic.name().equals(name);
            if (!stays) vacated.add(key);
            if (topic == null) return;
            ByteBuffer renewed = renewed(groups, commit, value, topic.id(), topic.name());
            // An undelete may not have moved it back under its topic's name yet.
            if (stays) kept.put(key, renewed);
            else kept.putIfAbsent(groups.withTopic(key.duplicate(), topic.name()), renewed);
        });
        kept.forEach((key, value) -> records.add(new SimpleRecord(nowMs, key, value)));
        for (ByteBuffer key : vacated) if (!kept.containsKey(key)) records.add(new SimpleRecord(nowMs, key, null));
    }

    private ByteBuffer renewed(
            InternalFormats.Groups groups, StoredCommit commit, ByteBuffer value, Uuid topicId, String topic) {
        var id = new TopicIdPartition(topicId, commit.key.partition().partition(), topic);
        return groups.renewed(value.duplicate(), rewinds.ofCommit(commit.key.group(), id, commit.value), nowMs);
    }

    private record StoredCommit(InternalFormats.Offsets.Key key, InternalFormats.Offsets.Commit value) {}

    private Optional<TopicImage> topicOf(StoredCommit commit) {
        Uuid id = commit.value.topicId();
        return id.equals(Uuid.ZERO_UUID) ? image.topic(commit.key.partition().topic()) : image.topic(id);
    }

    /// Looked up once, because that searches all jars, and a restore repairs a hundred partitions.
    public static <T> T format(Class<T> type) {
        return type.cast(FORMATS.computeIfAbsent(type, _ -> JarAccess.read(() -> load(type))));
    }

    private static Object load(Class<?> type) {
        return ServiceLoader.load(type, type.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "no jar on the class path provides " + type.getName() + "; reinstall Chronik"));
    }
}
