package io.chronik.metadata;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/// The deleted topics that can be restored, and the past deletions of the topics that were. Immutable. An image
/// whose trash is the same object as another's has the same trash.
///
/// @param deletions by the current id of a topic that exists or is in the trash, oldest first
/// @param currentIds derived: by each id in `deletions`, the id that its topic has now
/// @param idsByName derived: by each name in `deletions`, the current ids of the topics that were deleted under it
public record TrashImage(
        PMap<Uuid, TrashedTopic> topics,
        PMap<Uuid, List<TopicDeletion>> deletions,
        PMap<Uuid, Uuid> currentIds,
        PMap<String, PSet<Uuid>> idsByName) {
    public static final TrashImage EMPTY =
            new TrashImage(HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty());

    public Optional<TrashedTopic> topic(Uuid id) {
        return Optional.ofNullable(topics.get(id));
    }

    public List<TrashedTopic> oldestFirst() {
        return topics.values().stream().sorted(TrashedTopic.OLDEST_FIRST).toList();
    }

    /// Oldest first; empty for a topic that was never deleted.
    public List<TopicDeletion> deletionsOf(Uuid currentId) {
        return deletions.getOrDefault(currentId, List.of());
    }

    /// The deletions of all topics that were called `name` at the time, in no particular order.
    public List<TopicDeletion> deletionsNamed(String name) {
        PSet<Uuid> ids = idsByName.get(name);
        if (ids == null) return List.of();
        return ids.stream()
                .flatMap(id -> deletionsOf(id).stream())
                .filter(deletion -> deletion.name().equals(name))
                .toList();
    }

    /// `id` itself, unless its topic has been restored under another name.
    public Uuid currentId(Uuid id) {
        return currentIds.getOrDefault(id, id);
    }

    /// The other ids that a topic has had. A node may still have its logs under one of them.
    public List<Uuid> formerIds(Uuid currentId) {
        return deletionsOf(currentId).stream()
                .map(TopicDeletion::topicId)
                .filter(id -> !id.equals(currentId))
                .distinct()
                .toList();
    }

    /// `currentId`, and then its [#formerIds].
    public List<Uuid> allIds(Uuid currentId) {
        return Stream.concat(Stream.of(currentId), formerIds(currentId).stream())
                .toList();
    }

    TrashImage with(TrashedTopic topic) {
        return new TrashImage(topics.plus(topic.id(), topic), deletions, currentIds, idsByName);
    }

    /// `history` must name all the ids and names that the topic's present history does.
    TrashImage with(Uuid currentId, List<TopicDeletion> history) {
        PMap<Uuid, Uuid> ids = currentIds;
        PMap<String, PSet<Uuid>> names = idsByName;
        for (TopicDeletion deletion : history) {
            ids = ids.plus(deletion.topicId(), currentId);
            PSet<Uuid> named = names.getOrDefault(deletion.name(), HashTreePSet.empty());
            names = names.plus(deletion.name(), named.plus(currentId));
        }
        return new TrashImage(topics, deletions.plus(currentId, List.copyOf(history)), ids, names);
    }

    /// Forgets everything about a topic.
    TrashImage without(Uuid currentId) {
        if (!deletions.containsKey(currentId)) return this;
        PMap<Uuid, Uuid> ids = currentIds;
        PMap<String, PSet<Uuid>> names = idsByName;
        for (TopicDeletion deletion : deletionsOf(currentId)) {
            ids = ids.minus(deletion.topicId());
            PSet<Uuid> named =
                    names.getOrDefault(deletion.name(), HashTreePSet.empty()).minus(currentId);
            names = named.isEmpty() ? names.minus(deletion.name()) : names.plus(deletion.name(), named);
        }
        return new TrashImage(topics.minus(currentId), deletions.minus(currentId), ids, names);
    }
}
