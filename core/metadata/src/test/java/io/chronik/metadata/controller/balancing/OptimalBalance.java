package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.NodeImage;
import io.chronik.metadata.Rebalance.PartitionKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The most even replica counts that keep every partition in as many racks, and the fewest copies that reach them.
/// It is a minimum-cost flow, and shares nothing with the planner:
///
///     source -> partition -> its rack -> node -> sink
///
/// A second replica in a rack costs the most, then a node's next replica, which costs more the more it has, and a
/// copy the least. The partitions must already span as many racks as they can.
record OptimalBalance(int spread, int moves) {
    private static final long EVENNESS_COST = 10_000;
    private static final long SHARED_RACK_COST = 1_000_000_000;

    private static final class Edge {
        final int from;
        final int to;
        final long cost;
        int capacity;

        Edge(int from, int to, int capacity, long cost) {
            this.from = from;
            this.to = to;
            this.capacity = capacity;
            this.cost = cost;
        }
    }

    /// Edges come in pairs, each followed by its reverse.
    private static final class Network {
        final Map<String, Integer> vertices = new HashMap<>();
        final List<Edge> edges = new ArrayList<>();

        Edge add(String from, String to, int capacity, long cost) {
            Edge edge = new Edge(vertex(from), vertex(to), capacity, cost);
            edges.add(edge);
            edges.add(new Edge(edge.to, edge.from, 0, -cost));
            return edge;
        }

        int vertex(String name) {
            return vertices.computeIfAbsent(name, _ -> vertices.size());
        }

        /// Sends one unit along the cheapest path (Bellman-Ford).
        void augment(String from, String to) {
            long[] distance = new long[vertices.size()];
            int[] via = new int[vertices.size()];
            Arrays.fill(distance, Long.MAX_VALUE);
            distance[vertex(from)] = 0;
            for (boolean improved = true; improved; ) {
                improved = false;
                for (int i = 0; i < edges.size(); i++) {
                    Edge edge = edges.get(i);
                    if (edge.capacity == 0 || distance[edge.from] == Long.MAX_VALUE) continue;
                    if (distance[edge.from] + edge.cost >= distance[edge.to]) continue;
                    distance[edge.to] = distance[edge.from] + edge.cost;
                    via[edge.to] = i;
                    improved = true;
                }
            }
            for (int at = vertex(to); at != vertex(from); at = edges.get(via[at]).from) {
                edges.get(via[at]).capacity--;
                edges.get(via[at] ^ 1).capacity++;
            }
        }
    }

    static OptimalBalance of(TestCluster cluster) {
        Network network = new Network();
        List<Edge> copies = new ArrayList<>();
        Map<Integer, List<Edge>> byNode = new HashMap<>();
        int replicaCount = 0;
        for (PartitionKey key : cluster.keys()) {
            List<Integer> replicas = cluster.state(key).replicas();
            replicaCount += replicas.size();
            network.add("source", key.toString(), replicas.size(), 0);
            Set<String> racks = new HashSet<>();
            for (NodeImage node : cluster.image.nodes().values()) {
                String rack = key + " in " + node.rack();
                if (racks.add(rack)) {
                    network.add(key.toString(), rack, 1, 0);
                    network.add(key.toString(), rack, replicas.size(), SHARED_RACK_COST);
                }
                Edge edge = network.add(rack, "node " + node.id(), 1, replicas.contains(node.id()) ? 0 : 1);
                if (edge.cost == 1) copies.add(edge);
                byNode.computeIfAbsent(node.id(), _ -> new ArrayList<>()).add(edge);
            }
        }
        byNode.forEach((node, edges) -> {
            for (int count = 1; count <= edges.size(); count++)
                network.add("node " + node, "sink", 1, count * EVENNESS_COST);
        });
        for (int i = 0; i < replicaCount; i++) network.augment("source", "sink");
        return new OptimalBalance(
                TestCluster.spread(
                        byNode.values().stream().map(OptimalBalance::used).toList()),
                used(copies));
    }

    private static int used(List<Edge> edges) {
        return (int) edges.stream().filter(edge -> edge.capacity == 0).count();
    }
}
