package io.chronik.metadata;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// How many replicas of each topic each node has. It is derived from the topics, so that a node's state change need
/// not scan all of them. It keeps a count per topic instead of the partitions, which is almost as fast and takes a
/// hundredth of the memory.
public record ReplicaIndex(PMap<Integer, NodeReplicas> byNode) {
    static final ReplicaIndex EMPTY = new ReplicaIndex(HashTreePMap.empty());

    /// `total` is the sum of `byTopic`.
    public record NodeReplicas(PMap<Uuid, Integer> byTopic, long total) {
        private static final NodeReplicas NONE = new NodeReplicas(HashTreePMap.empty(), 0);

        private NodeReplicas plus(Uuid topic, int change) {
            int count = byTopic.getOrDefault(topic, 0) + change;
            return new NodeReplicas(count == 0 ? byTopic.minus(topic) : byTopic.plus(topic, count), total + change);
        }
    }

    static ReplicaIndex of(Collection<TopicImage> topics) {
        ReplicaIndex index = EMPTY;
        for (TopicImage topic : topics) index = index.with(topic.id(), topic.partitions());
        return index;
    }

    public Set<Uuid> topicsOf(int node) {
        return of(node).byTopic().keySet();
    }

    /// All replicas on `node`.
    public long replicasOn(int node) {
        return of(node).total();
    }

    /// Replicas of the topic on `node`.
    public int replicasOn(int node, Uuid topic) {
        return of(node).byTopic().getOrDefault(topic, 0);
    }

    /// Adds new partitions.
    ReplicaIndex with(Uuid topic, List<PartitionImage> partitions) {
        Map<Integer, Integer> added = new HashMap<>();
        for (PartitionImage partition : partitions) {
            for (int node : partition.replicas()) added.merge(node, 1, Integer::sum);
        }
        ReplicaIndex index = this;
        for (Map.Entry<Integer, Integer> change : added.entrySet()) {
            index = index.plus(change.getKey(), topic, change.getValue());
        }
        return index;
    }

    ReplicaIndex without(Uuid topic) {
        ReplicaIndex index = this;
        for (int node : byNode.keySet()) {
            int count = replicasOn(node, topic);
            if (count > 0) index = index.plus(node, topic, -count);
        }
        return index;
    }

    /// A partition of the topic has moved from the replicas `before` to `after`.
    ReplicaIndex moved(Uuid topic, List<Integer> before, List<Integer> after) {
        ReplicaIndex index = this;
        for (int node : after) {
            if (!before.contains(node)) index = index.plus(node, topic, 1);
        }
        for (int node : before) {
            if (!after.contains(node)) index = index.plus(node, topic, -1);
        }
        return index;
    }

    private NodeReplicas of(int node) {
        return byNode.getOrDefault(node, NodeReplicas.NONE);
    }

    private ReplicaIndex plus(int node, Uuid topic, int change) {
        NodeReplicas changed = of(node).plus(topic, change);
        return new ReplicaIndex(changed.total() == 0 ? byNode.minus(node) : byNode.plus(node, changed));
    }
}
