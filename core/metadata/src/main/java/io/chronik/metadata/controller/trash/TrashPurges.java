package io.chronik.metadata.controller.trash;

import io.chronik.base.MemoryKind;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.TrashImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.configs.TrashSettings;
import io.chronik.metadata.memory.MetadataCosts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.Uuid;

/// Decides which trashed topics are deleted for good. The oldest always go first.
public final class TrashPurges {
    public static final int MAX_TOPICS = 10_000;

    public enum Reason {
        /// It has been in the trash for `chronik.trash.retention.ms`.
        EXPIRED,
        /// The trash has more than [#MAX_TOPICS], or existing topics need the memory.
        LIMIT,
        /// A node needs the disk space.
        DISK,
        /// A user has asked for it.
        REQUEST
    }

    public record Purged(String name, Uuid topicId, Reason reason) {}

    /// `nextExpiryMs` is when the oldest remaining topic expires, unless the metadata changes.
    public record Due(List<Purged> purged, long nextExpiryMs) {}

    private TrashPurges() {}

    /// Purges those of `ids` that are still in the trash.
    public static Decision<List<Purged>> of(Collection<Uuid> ids, Reason reason, ClusterImage image) {
        return decision(ids.stream()
                .distinct()
                .flatMap(id -> image.trash().topic(id).stream())
                .map(topic -> new Purged(topic.name(), topic.id(), reason))
                .toList());
    }

    /// A user's purge of the topics with these names, or of those only the one with `id`.
    public static Decision<List<Purged>> named(Set<String> names, Optional<Uuid> id, ClusterImage image) {
        List<Uuid> ids = image.trash().oldestFirst().stream()
                .filter(topic -> names.contains(topic.name()))
                .map(TrashedTopic::id)
                .filter(one -> id.map(one::equals).orElse(true))
                .toList();
        return of(ids, Reason.REQUEST, image);
    }

    /// Purges what has expired or exceeds a limit. The trash may use only the memory that existing topics leave, so
    /// it never causes a request to be rejected.
    public static Decision<Due> due(
            ClusterImage image, ControllerSettings settings, ConfigCatalog catalog, long nowMs) {
        long retentionMs = TrashSettings.retentionMs(image, settings, catalog);
        List<TrashedTopic> topics = image.trash().oldestFirst();
        long roomBytes = settings.memory().of(MemoryKind.TOPICS, image).bytes()
                - MetadataCosts.usedBytes(MemoryKind.TOPICS, image);
        long usedBytes = topics.stream()
                .mapToLong(topic -> MetadataCosts.trashed(topic, image.trash()))
                .sum();
        List<Purged> purged = new ArrayList<>();
        for (TrashedTopic topic : topics) {
            boolean expired = retentionMs == 0 || nowMs - topic.deletedMs() >= retentionMs;
            if (!expired && usedBytes <= roomBytes && topics.size() - purged.size() <= MAX_TOPICS) break;
            purged.add(new Purged(topic.name(), topic.id(), expired ? Reason.EXPIRED : Reason.LIMIT));
            usedBytes -= MetadataCosts.trashed(topic, image.trash());
        }
        long oldestMs =
                purged.size() < topics.size() ? topics.get(purged.size()).deletedMs() : nowMs;
        long nextExpiryMs = oldestMs + Math.min(retentionMs, Long.MAX_VALUE - oldestMs);
        return new Decision<>(decision(purged).commands(), new Due(purged, nextExpiryMs));
    }

    /// The oldest topics that together free `neededBytes` on one node. Those without data there are spared.
    public static List<Uuid> toFree(long neededBytes, TrashImage trash, ToLongFunction<TrashedTopic> localBytes) {
        List<Uuid> ids = new ArrayList<>();
        long freedBytes = 0;
        for (TrashedTopic topic : trash.oldestFirst()) {
            if (freedBytes >= neededBytes) break;
            long bytes = localBytes.applyAsLong(topic);
            if (bytes > 0) ids.add(topic.id());
            freedBytes += bytes;
        }
        return ids;
    }

    private static Decision<List<Purged>> decision(List<Purged> purged) {
        return new Decision<>(
                purged.stream()
                        .<Command>map(one -> new TrashCommand.PurgeTopic(one.topicId()))
                        .toList(),
                purged);
    }
}
