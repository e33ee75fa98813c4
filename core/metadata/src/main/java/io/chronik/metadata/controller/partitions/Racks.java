package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The racks of the nodes. A node without a rack counts as a rack of its own.
public final class Racks {
    private final Map<Integer, String> byNode = new HashMap<>();

    public Racks(ClusterImage image) {
        for (NodeImage node : image.nodes().values()) {
            String rack = node.rack();
            if (rack != null) byNode.put(node.id(), rack);
        }
    }

    /// How the number of racks among `replicas` changes if `to` replaces `from`: by -1, 0 or 1.
    public int gain(List<Integer> replicas, int from, int to) {
        return (isShared(replicas, from, from) ? 1 : 0) - (isShared(replicas, to, from) ? 1 : 0);
    }

    /// Whether `replicas` would be in more racks if `node` replaced one of them.
    public boolean wouldSpread(List<Integer> replicas, int node) {
        return !replicas.contains(node) && replicas.stream().anyMatch(replica -> gain(replicas, replica, node) > 0);
    }

    /// Whether another of `replicas` is in the rack of `node`.
    boolean isShared(List<Integer> replicas, int node) {
        return isShared(replicas, node, node);
    }

    private boolean isShared(List<Integer> replicas, int node, int ignored) {
        String rack = byNode.get(node);
        if (rack == null) return false;
        for (int replica : replicas) {
            if (replica != ignored && rack.equals(byNode.get(replica))) return true;
        }
        return false;
    }
}
