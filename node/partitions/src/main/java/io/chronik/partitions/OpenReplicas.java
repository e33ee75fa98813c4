package io.chronik.partitions;

import io.chronik.base.Invariant;
import io.chronik.log.file.StoredPartition;
import io.chronik.replication.Partition;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/// The replicas of this node that are open, and those whose logs are being closed. Thread-safe.
final class OpenReplicas {
    private final Map<TopicIdPartition, Partition> partitions = new ConcurrentHashMap<>();
    private final ReplicaChanges changes = new ReplicaChanges();

    /// The removed replicas, until their logs are deleted, or closed for the trash. An earlier step that is still
    /// waiting must not open them, even if they are assigned here again by then.
    private final Set<StoredPartition> closing = ConcurrentHashMap.newKeySet();

    @Nullable
    Partition get(TopicIdPartition id) {
        return partitions.get(id);
    }

    /// A live view.
    Collection<Partition> all() {
        return Collections.unmodifiableCollection(partitions.values());
    }

    ReplicaChanges changes() {
        return changes;
    }

    void add(Partition partition) {
        if (partitions.containsKey(partition.id()))
            throw Invariant.violated("two logs would write to the directory of " + partition.id());
        changes.add(partition);
        partitions.put(partition.id(), partition);
    }

    boolean isClosed(TopicIdPartition id) {
        return !partitions.containsKey(id) && !closing.contains(new StoredPartition(id.topicId(), id.partition()));
    }

    /// Whether a replica that is open, or being closed, has this directory.
    boolean uses(StoredPartition directory) {
        return all().stream().map(OpenReplicas::stored).anyMatch(directory::equals) || closing.contains(directory);
    }

    /// Removes the replica, if it is open. A worker that no longer finds the replica in `partitions` finds it
    /// in `closing`.
    @Nullable
    Partition beginClosing(TopicIdPartition id) {
        Partition partition = partitions.get(id);
        if (partition == null) return null;
        closing.add(stored(partition));
        if (unlist(partition)) return partition;
        closing.remove(stored(partition));
        return null;
    }

    /// Returns false if the replica was removed already.
    boolean unlist(Partition partition) {
        changes.remove(partition);
        return partitions.remove(partition.id(), partition);
    }

    static StoredPartition stored(Partition partition) {
        return new StoredPartition(partition.id().topicId(), partition.id().partition());
    }

    /// Call it before the log of `partition` is deleted, or closed while the node runs.
    void checkUnlisted(Partition partition) {
        if (partition.equals(partitions.get(partition.id())))
            throw Invariant.violated("the log of " + partition.id() + " would be closed while requests can find it");
    }

    void onClosed(Partition partition) {
        closing.remove(stored(partition));
    }

    void clear() {
        partitions.clear();
    }
}
