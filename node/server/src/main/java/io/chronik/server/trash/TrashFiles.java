package io.chronik.server.trash;

import io.chronik.log.ClosedPartitions;
import io.chronik.metadata.TrashImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.quorum.controller.MetadataService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// What this node's disk has of the trashed topics. Thread-safe; calls block on the disk.
final class TrashFiles {
    private final ClosedPartitions closed;
    private final MetadataService metadata;
    /// The files do not change while a topic is in the trash, so listings and metrics measure each once.
    private final Map<Uuid, Copy> measured = new ConcurrentHashMap<>();

    /// One node's part of a trashed topic.
    ///
    /// @param sizeBytes by partition, for those that have files here
    /// @param missing the partitions that had records here, and whose directory is gone
    record Copy(Uuid topicId, Map<Integer, Long> sizeBytes, Set<Integer> missing) {}

    TrashFiles(ClosedPartitions closed, MetadataService metadata) {
        this.closed = closed;
        this.metadata = metadata;
    }

    long sizeBytes(TrashedTopic topic) {
        return copyOf(topic).sizeBytes.values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /// The one topic `id`, which is measured anew, or else all of them.
    List<Copy> copies(Optional<Uuid> id) {
        TrashImage trash = metadata.image().trash();
        id.ifPresent(measured::remove);
        Stream<TrashedTopic> topics =
                id.isPresent() ? trash.topic(id.get()).stream() : trash.topics().values().stream();
        return topics.map(this::copyOf).toList();
    }

    /// These topics have been deleted, restored or purged.
    void forget(Collection<Uuid> ids) {
        ids.forEach(measured::remove);
    }

    private Copy copyOf(TrashedTopic topic) {
        Copy known = measured.get(topic.id());
        if (known != null) return known;
        Copy copy = measure(topic);
        measured.put(topic.id(), copy);
        if (metadata.image().trash().topic(topic.id()).isEmpty()) measured.remove(topic.id());
        return copy;
    }

    private Copy measure(TrashedTopic topic) {
        List<Uuid> ids = new ArrayList<>(metadata.image().trash().formerIds(topic.id()));
        ids.add(topic.id());
        Map<Integer, Long> sizeBytes = new HashMap<>();
        Set<Integer> missing = new HashSet<>();
        for (int index = 0; index < topic.partitions().size(); index++) {
            int partition = index;
            long bytes = ids.stream()
                    .mapToLong(id -> closed.sizeBytes(id, partition))
                    .sum();
            if (bytes > 0) sizeBytes.put(partition, bytes);
            else if (ids.stream().anyMatch(id -> closed.hadRecords(id, partition))) missing.add(partition);
        }
        return new Copy(topic.id(), Map.copyOf(sizeBytes), Set.copyOf(missing));
    }
}
