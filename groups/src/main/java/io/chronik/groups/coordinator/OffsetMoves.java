package io.chronik.groups.coordinator;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicDeletion;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordHelpers;
import org.apache.kafka.coordinator.group.OffsetAndMetadata;

/// Works out the records that bring one group's offsets in line with the trash.
///
/// The offsets of a trashed topic are *parked*: they stay in their group, under a name that no topic can have. So
/// they are replicated and compacted like any other, end with their group, and are invisible to a new topic of the
/// old name. The result depends only on the offsets and the image, so any coordinator can continue after another.
/// Each offset is written before its old key is removed, so any prefix of the records loses nothing.
final class OffsetMoves {
    private static final String PARKED_PREFIX = "trash:";

    private final String group;
    private final Map<String, Map<Integer, OffsetAndMetadata>> offsets;
    private final ClusterImage image;
    private final long nowMs;
    private final List<CoordinatorRecord> records = new ArrayList<>();
    private final Set<TopicPartition> restored = new HashSet<>();

    /// `trash:<topic id>:<metadata index>`. An image before that index says nothing about the offset.
    private record Parked(Uuid topicId, long index) {
        static Optional<Parked> parse(String name) {
            if (!isParked(name)) return Optional.empty();
            String[] parts = name.split(":", -1);
            return Optional.of(new Parked(Uuid.fromString(parts[1]), Long.parseLong(parts[2])));
        }

        String name() {
            return PARKED_PREFIX + topicId + ":" + index;
        }
    }

    private OffsetMoves(
            String group, Map<String, Map<Integer, OffsetAndMetadata>> offsets, ClusterImage image, long nowMs) {
        this.group = group;
        this.offsets = offsets;
        this.image = image;
        this.nowMs = nowMs;
    }

    static boolean isParked(String topic) {
        return topic.startsWith(PARKED_PREFIX);
    }

    /// `offsets` are the group's, by topic name and partition.
    static List<CoordinatorRecord> of(
            String group, Map<String, Map<Integer, OffsetAndMetadata>> offsets, ClusterImage image, long nowMs) {
        OffsetMoves moves = new OffsetMoves(group, offsets, image, nowMs);
        // Names are vacated before they are filled, and a later commit wins over an earlier one.
        offsets.forEach(moves::vacate);
        offsets.keySet().stream()
                .flatMap(name -> Parked.parse(name).stream())
                .sorted(Comparator.comparingLong(Parked::index).reversed())
                .forEach(moves::unpark);
        return moves.records;
    }

    /// Moves away the offsets under `name` whose topic is in the trash, or has another name by now.
    private void vacate(String name, Map<Integer, OffsetAndMetadata> partitions) {
        if (!image.trash().idsByName().containsKey(name)) return;
        partitions.forEach((partition, offset) -> {
            Uuid topicId = image.trash().currentId(ownerOf(name, offset));
            Optional<TopicImage> existing = image.topic(topicId);
            if (image.trash().topic(topicId).isPresent()) {
                write(new Parked(topicId, image.appliedIndex()).name(), topicId, partition, offset);
                remove(name, partition);
            } else if (existing.isPresent() && !existing.get().name().equals(name)) {
                restore(existing.get(), partition, offset);
                remove(name, partition);
            }
        });
    }

    /// Earlier releases stored some offsets without a topic id. Such an offset belongs to the first topic of its name
    /// that was deleted after the commit.
    private Uuid ownerOf(String name, OffsetAndMetadata offset) {
        if (!offset.topicId.equals(Uuid.ZERO_UUID)) return offset.topicId;
        return image.trash().deletionsNamed(name).stream()
                .filter(deletion -> deletion.deletedMs() >= offset.commitTimestampMs)
                .min(Comparator.comparingLong(TopicDeletion::deletedMs))
                .map(TopicDeletion::topicId)
                .orElse(Uuid.ZERO_UUID);
    }

    /// Restores the parked offsets of a restored topic, and removes those of a purged one.
    private void unpark(Parked parked) {
        Uuid topicId = image.trash().currentId(parked.topicId());
        if (parked.index() > image.appliedIndex()
                || image.trash().topic(topicId).isPresent()) return;
        offsets.getOrDefault(parked.name(), Map.of()).forEach((partition, offset) -> {
            image.topic(topicId).ifPresent(topic -> restore(topic, partition, offset));
            remove(parked.name(), partition);
        });
    }

    private void restore(TopicImage topic, int partition, OffsetAndMetadata offset) {
        OffsetAndMetadata present = offsets.getOrDefault(topic.name(), Map.of()).get(partition);
        boolean committedSince = present != null && present.topicId.equals(topic.id());
        if (committedSince || !restored.add(new TopicPartition(topic.name(), partition))) return;
        write(topic.name(), topic.id(), partition, offset);
    }

    /// The commit time is renewed, or `offsets.retention.minutes` could remove the offset of a quiet partition as soon
    /// as its group is no longer subscribed to it.
    private void write(String name, Uuid topicId, int partition, OffsetAndMetadata offset) {
        records.add(GroupCoordinatorRecordHelpers.newOffsetCommitRecord(
                group,
                name,
                partition,
                new OffsetAndMetadata(
                        offset.committedOffset,
                        offset.leaderEpoch,
                        offset.metadata,
                        nowMs,
                        OptionalLong.empty(),
                        topicId)));
    }

    private void remove(String name, int partition) {
        records.add(GroupCoordinatorRecordHelpers.newOffsetCommitTombstoneRecord(group, name, partition));
    }
}
