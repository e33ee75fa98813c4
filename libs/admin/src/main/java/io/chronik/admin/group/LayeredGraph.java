package io.chronik.admin.group;

import io.chronik.admin.group.TopologyGraph.Kind;
import io.chronik.admin.group.TopologyGraph.Node;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Collects the nodes and edges of one part of a [TopologyGraph], and puts each node below its predecessors.
final class LayeredGraph {
    record NodeId(Kind kind, String name) {}

    private static final Comparator<NodeId> ORDER =
            Comparator.comparing(NodeId::kind).thenComparing(NodeId::name);

    private final SortedMap<NodeId, Set<NodeId>> successors = new TreeMap<>(ORDER);

    /// Adding a node again changes nothing.
    NodeId add(Kind kind, String name) {
        NodeId key = new NodeId(kind, name);
        successors.putIfAbsent(key, new TreeSet<>(ORDER));
        return key;
    }

    void connect(NodeId from, NodeId to) {
        successorsOf(from).add(to);
    }

    List<Node> nodes() {
        Map<NodeId, Integer> depths = depths();
        List<NodeId> keys = successors.keySet().stream()
                .sorted(Comparator.comparing(key -> depths.getOrDefault(key, 0)))
                .toList();
        Map<NodeId, Integer> indexes = new HashMap<>();
        keys.forEach(key -> indexes.put(key, indexes.size()));
        return keys.stream()
                .map(key -> new Node(
                        key.kind,
                        key.name,
                        depths.getOrDefault(key, 0),
                        successorsOf(key).stream().map(indexes::get).toList()))
                .toList();
    }

    /// Places nodes whose predecessors are all placed. If there is none, the rest has a cycle, and the first one goes.
    private Map<NodeId, Integer> depths() {
        TreeMap<NodeId, Integer> unplacedBefore = new TreeMap<>(ORDER);
        successors.keySet().forEach(key -> unplacedBefore.put(key, 0));
        successors.values().forEach(all -> all.forEach(key -> unplacedBefore.merge(key, 1, Integer::sum)));
        Queue<NodeId> ready = new ArrayDeque<>();
        unplacedBefore.forEach((key, count) -> {
            if (count == 0) ready.add(key);
        });
        Map<NodeId, Integer> depths = new HashMap<>();
        while (!unplacedBefore.isEmpty()) {
            NodeId key = ready.isEmpty() ? unplacedBefore.firstKey() : ready.remove();
            unplacedBefore.remove(key);
            for (NodeId next : successorsOf(key)) {
                if (!unplacedBefore.containsKey(next)) continue;
                depths.merge(next, depths.getOrDefault(key, 0) + 1, Math::max);
                if (unplacedBefore.merge(next, -1, Integer::sum) == 0) ready.add(next);
            }
        }
        return depths;
    }

    private Set<NodeId> successorsOf(NodeId key) {
        return Objects.requireNonNull(successors.get(key));
    }
}
