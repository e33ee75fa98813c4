package io.chronik.server.trash;

import io.chronik.log.ClosedPartitions;
import io.chronik.log.disk.LogFailure;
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
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What this node's disk has of the trashed topics. Thread-safe; calls block on the disk.
final class TrashFiles {
    private static final Logger LOG = LoggerFactory.getLogger(TrashFiles.class);

    private final ClosedPartitions closed;
    private final MetadataService metadata;
    /// The files do not change while a topic is in the trash, so listings and metrics measure each once.
    private final Map<Uuid, Copy> measured = new ConcurrentHashMap<>();

    private final Set<Uuid> reportedUnreadable = ConcurrentHashMap.newKeySet();

    /// One node's part of a trashed topic.
    ///
    /// @param sizeBytes by partition, for those that have files here
    /// @param missing the partitions that had records here, and whose directory is gone or unreadable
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

    /// The one topic `id`, which is measured anew and must be readable, or else all of them.
    List<Copy> copies(Optional<Uuid> id) {
        TrashImage trash = metadata.image().trash();
        if (id.isEmpty())
            return trash.topics().values().stream().map(this::copyOf).toList();
        measured.remove(id.get());
        return trash.topic(id.get()).stream()
                .map(topic -> measure(topic, failure -> {
                    throw new KafkaStorageException(
                            failure.getMessage() + ". Make it readable, or give up this replica's records: move it out"
                                    + " of its folder, and restore with --force.",
                            failure);
                }))
                .toList();
    }

    /// These topics have been deleted, restored or purged.
    void forget(Collection<Uuid> ids) {
        ids.forEach(measured::remove);
        ids.forEach(reportedUnreadable::remove);
    }

    /// An unreadable directory must not keep other topics from being listed, or purged for a full disk.
    private Copy copyOf(TrashedTopic topic) {
        Copy known = measured.get(topic.id());
        if (known != null) return known;
        List<LogFailure> failures = new ArrayList<>();
        Copy copy = measure(topic, failures::add);
        if (failures.isEmpty()) measured.put(topic.id(), copy);
        else if (reportedUnreadable.add(topic.id()))
            LOG.atWarn()
                    .addKeyValue("topic", topic.name())
                    .addKeyValue("reason", failures.getFirst().getMessage())
                    .log("cannot read a partition in the trash");
        if (metadata.image().trash().topic(topic.id()).isEmpty()) forget(List.of(topic.id()));
        return copy;
    }

    private Copy measure(TrashedTopic topic, Consumer<LogFailure> onUnreadable) {
        List<Uuid> ids = new ArrayList<>(metadata.image().trash().formerIds(topic.id()));
        ids.add(topic.id());
        Map<Integer, Long> sizeBytes = new HashMap<>();
        Set<Integer> missing = new HashSet<>();
        for (int index = 0; index < topic.partitions().size(); index++) {
            int partition = index;
            long bytes = 0;
            try {
                for (Uuid id : ids) bytes += closed.sizeBytes(id, partition);
            } catch (LogFailure e) {
                onUnreadable.accept(e);
            }
            if (bytes > 0) sizeBytes.put(partition, bytes);
            else if (ids.stream().anyMatch(id -> closed.hadRecords(id, partition))) missing.add(partition);
        }
        return new Copy(topic.id(), Map.copyOf(sizeBytes), Set.copyOf(missing));
    }
}
