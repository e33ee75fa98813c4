package io.chronik.groups.coordinator;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicDeletion;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.recovery.Loss;
import io.chronik.server.recovery.OffsetRewinds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordHelpers;
import org.apache.kafka.coordinator.group.OffsetAndMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Works out the records that bring one group's offsets in line with the trash, and with lost history.
///
/// The offsets of a trashed topic are *parked*: they stay in their group, under a name that no topic can have. So
/// they are replicated and compacted like any other, end with their group, and are invisible to a new topic of the
/// old name. The result depends only on the offsets and the image, so any coordinator can continue after another.
/// Each offset is written before its old key is removed, so any prefix of the records loses nothing.
///
/// Removing a key would also drop the offset that an open transaction has sent for it. Such a key is *deferred*: its
/// committed offset is copied, and it is moved when the transaction has ended. Writing a key would override that offset
/// too, so its restore is *postponed* until then. A new topic of the old name can override the deferred key, so the
/// transaction also gets a parked copy of the offset that it has *sent*, which its marker commits or aborts.
final class OffsetMoves {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetMoves.class);

    private static final String PARKED_PREFIX = "trash:";
    private static final String SENT_SUFFIX = ":sent";

    private final String group;
    private final Map<String, Map<Integer, OffsetAndMetadata>> offsets;
    private final ClusterImage image;
    private final long nowMs;
    private final List<CoordinatorRecord> records = new ArrayList<>();
    private final Set<TopicPartition> restored = new HashSet<>();
    private final Set<TopicPartition> deferred = new HashSet<>();
    private final Set<TopicPartition> inTransaction = new HashSet<>();
    private final List<Deferred> postponed = new ArrayList<>();

    /// @param topicId of the topic that had the name
    /// @param isPostponed whether the key waits for its offset, and not for its removal
    record Deferred(String group, TopicPartition key, Uuid topicId, boolean isPostponed) {}

    /// `trash:<topic id>:<metadata index>[:sent]`. An image before that index says nothing about the offset.
    private record Parked(Uuid topicId, long index, boolean isSent) {
        static final Comparator<Parked> LATEST_FIRST = Comparator.comparingLong(Parked::index)
                .thenComparing(Parked::isSent)
                .reversed();

        static Optional<Parked> parse(String name) {
            if (!isParked(name)) return Optional.empty();
            String[] parts = name.split(":", -1);
            return Optional.of(
                    new Parked(Uuid.fromString(parts[1]), Long.parseLong(parts[2]), name.endsWith(SENT_SUFFIX)));
        }

        String name() {
            return PARKED_PREFIX + topicId + ":" + index + (isSent ? SENT_SUFFIX : "");
        }
    }

    /// `offsets` are the group's, by topic name and partition.
    OffsetMoves(String group, Map<String, Map<Integer, OffsetAndMetadata>> offsets, ClusterImage image, long nowMs) {
        this.group = group;
        this.offsets = offsets;
        this.image = image;
        this.nowMs = nowMs;
    }

    static boolean isParked(String topic) {
        return topic.startsWith(PARKED_PREFIX);
    }

    /// Returns the keys among one open transaction's offsets that must stay for now. Call it before [#records].
    List<Deferred> defer(Map<String, Map<Integer, OffsetAndMetadata>> pending) {
        List<Deferred> found = new ArrayList<>();
        pending.forEach((name, partitions) -> partitions.forEach((partition, offset) -> {
            Uuid topicId = ownerOf(name, offset);
            TopicPartition key = new TopicPartition(name, partition);
            if (hasLostName(topicId, name)) {
                found.add(new Deferred(group, key, topicId, false));
                deferred.add(key);
                image.topic(image.trash().currentId(topicId))
                        .ifPresent(topic -> inTransaction.add(new TopicPartition(topic.name(), partition)));
            } else {
                inTransaction.add(key);
                if (validOffset(name, partition, offset) < offset.committedOffset)
                    postponed.add(new Deferred(group, key, topicId, true));
            }
        }));
        return found;
    }

    /// The records that park one open transaction's offsets of deleted topics. Write them in that transaction.
    List<CoordinatorRecord> sentCopies(Map<String, Map<Integer, OffsetAndMetadata>> pending) {
        pending.forEach((name, partitions) -> partitions.forEach((partition, offset) -> {
            if (isParked(name) || !hasLostName(ownerOf(name, offset), name)) return;
            Uuid topicId = image.trash().currentId(ownerOf(name, offset));
            boolean isCopied = latestFirst(Stream.concat(offsets.keySet().stream(), pending.keySet().stream()))
                    .filter(parked -> parked.topicId().equals(topicId))
                    .findFirst()
                    .map(latest -> pending.getOrDefault(latest.name(), Map.of()).get(partition))
                    .filter(copy -> copy.committedOffset == offset.committedOffset)
                    .isPresent();
            if (!isCopied) write(new Parked(topicId, image.appliedIndex(), true).name(), topicId, partition, offset);
        }));
        return records;
    }

    private static Stream<Parked> latestFirst(Stream<String> names) {
        return names.flatMap(name -> Parked.parse(name).stream()).sorted(Parked.LATEST_FIRST);
    }

    /// Whether the committed offset of a deferred key, if any, is not that of the topic which has the name now.
    boolean isStale(TopicPartition key) {
        OffsetAndMetadata present = offsets.getOrDefault(key.topic(), Map.of()).get(key.partition());
        if (restored.contains(key)) return false;
        return present == null || hasLostName(ownerOf(key.topic(), present), key.topic());
    }

    /// Removes a key that was deferred, if its topic has been purged since.
    void dropIfPurged(Deferred former) {
        OffsetAndMetadata present =
                offsets.getOrDefault(former.key.topic(), Map.of()).get(former.key.partition());
        boolean isReplaced = present != null && image.topic(present.topicId).isPresent();
        boolean isPurged = !image.trash().currentIds().containsKey(former.topicId)
                && !(former.isPostponed && image.topic(former.key.topic()).isPresent());
        if (isPurged && !isReplaced) remove(former.key.topic(), former.key.partition());
    }

    private boolean hasLostName(Uuid topicId, String name) {
        return image.trash().currentIds().containsKey(topicId)
                && image.topic(image.trash().currentId(topicId))
                        .filter(topic -> topic.name().equals(name))
                        .isEmpty();
    }

    List<CoordinatorRecord> records() {
        // Names are vacated before they are filled, and a later commit wins over an earlier one.
        offsets.forEach(this::vacate);
        latestFirst(offsets.keySet().stream()).forEach(this::unpark);
        if (!image.recovery().losses().byTopic().isEmpty()) offsets.forEach(this::rewind);
        return records;
    }

    /// Call it after [#records].
    List<Deferred> postponed() {
        return postponed;
    }

    private void rewind(String name, Map<Integer, OffsetAndMetadata> partitions) {
        partitions.forEach((partition, offset) -> {
            long valid = validOffset(name, partition, offset);
            TopicPartition key = new TopicPartition(name, partition);
            if (valid == offset.committedOffset || restored.contains(key)) return;
            Uuid topicId = image.topic(name).orElseThrow().id();
            if (inTransaction.contains(key)) {
                postponed.add(new Deferred(group, key, topicId, true));
                return;
            }
            LOG.atWarn()
                    .addKeyValue("group", group)
                    .addKeyValue("partition", key)
                    .addKeyValue("fromOffset", offset.committedOffset)
                    .addKeyValue("toOffset", valid)
                    .log("moved a group back, because its partition has lost records");
            write(name, topicId, partition, valid, offset);
        });
    }

    /// A commit with a leader epoch stays, because its consumer finds the truncation and may want to hear of it. So
    /// does one of a mirror, which gets the same records again.
    private long validOffset(String name, int partition, OffsetAndMetadata offset) {
        TopicImage topic = image.topic(name).orElse(null);
        boolean isOfTopic = topic != null
                && (offset.topicId.equals(topic.id()) || ownerOf(name, offset).equals(Uuid.ZERO_UUID));
        return topic == null || !isOfTopic ? offset.committedOffset : validOffset(topic, partition, offset);
    }

    private long validOffset(TopicImage topic, int partition, OffsetAndMetadata offset) {
        if (offset.leaderEpoch.isPresent()
                || image.links().readOnlyMirror(topic.id()).isPresent()) return offset.committedOffset;
        return OffsetRewinds.validOffset(
                image, topic.id(), partition, offset.committedOffset, offset.commitTimestampMs);
    }

    /// Moves away the offsets under `name` whose topic is in the trash, or has another name by now.
    private void vacate(String name, Map<Integer, OffsetAndMetadata> partitions) {
        if (!image.trash().idsByName().containsKey(name)) return;
        partitions.forEach((partition, offset) -> {
            Uuid topicId = image.trash().currentId(ownerOf(name, offset));
            Optional<TopicImage> existing = image.topic(topicId);
            if (image.trash().topic(topicId).isPresent()) {
                if (!isCopied(name, topicId, partition, offset))
                    write(new Parked(topicId, image.appliedIndex(), false).name(), topicId, partition, offset);
                remove(name, partition);
            } else if (existing.isPresent() && !existing.get().name().equals(name)) {
                // An older release restores the copy at once, so a transaction may have advanced it since.
                if (restore(existing.get(), partition, offset, !deferred.contains(new TopicPartition(name, partition))))
                    remove(name, partition);
            }
        });
    }

    /// Whether the key is deferred, and its offset is parked already.
    private boolean isCopied(String name, Uuid topicId, int partition, OffsetAndMetadata offset) {
        return deferred.contains(new TopicPartition(name, partition))
                && offsets.entrySet().stream()
                        .filter(named -> isParked(named.getKey()))
                        .flatMap(named -> Stream.ofNullable(named.getValue().get(partition)))
                        .anyMatch(parked ->
                                parked.topicId.equals(topicId) && parked.committedOffset == offset.committedOffset);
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
            TopicImage topic = image.topic(topicId).orElse(null);
            if (topic == null || restore(topic, partition, offset, false)) remove(parked.name(), partition);
        });
    }

    /// Returns false if it is postponed.
    private boolean restore(TopicImage topic, int partition, OffsetAndMetadata offset, boolean replacesLower) {
        OffsetAndMetadata present = offsets.getOrDefault(topic.name(), Map.of()).get(partition);
        boolean committedSince = present != null
                && ownerOf(topic.name(), present).equals(topic.id())
                && !(replacesLower && present.committedOffset < offset.committedOffset);
        if (committedSince) return true;
        TopicPartition key = new TopicPartition(topic.name(), partition);
        if (inTransaction.contains(key)) {
            postponed.add(new Deferred(group, key, topic.id(), true));
            return false;
        }
        if (restored.add(key))
            write(topic.name(), topic.id(), partition, validOffset(topic, partition, offset), offset);
        return true;
    }

    /// The commit time is renewed, or `offsets.retention.minutes` could remove the offset of a quiet partition as soon
    /// as its group is no longer subscribed to it. While an election has yet to be reported, the time still tells
    /// that the commit is from before it.
    private void write(String name, Uuid topicId, int partition, OffsetAndMetadata offset) {
        write(name, topicId, partition, offset.committedOffset, offset);
    }

    private void write(String name, Uuid topicId, int partition, long position, OffsetAndMetadata offset) {
        boolean awaitsReport =
                image.recovery().losses().of(topicId, partition).stream().anyMatch(Loss::isUnreported);
        long timeMs = awaitsReport ? offset.commitTimestampMs : nowMs;
        records.add(GroupCoordinatorRecordHelpers.newOffsetCommitRecord(
                group,
                name,
                partition,
                new OffsetAndMetadata(
                        position, offset.leaderEpoch, offset.metadata, timeMs, OptionalLong.empty(), topicId)));
    }

    private void remove(String name, int partition) {
        if (deferred.contains(new TopicPartition(name, partition))) return;
        records.add(GroupCoordinatorRecordHelpers.newOffsetCommitTombstoneRecord(group, name, partition));
    }
}
