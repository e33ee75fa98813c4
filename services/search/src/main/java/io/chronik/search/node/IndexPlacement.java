package io.chronik.search.node;

import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.Uuid;

/// Chooses the nodes that keep a topic's index, by rendezvous hashing (`docs/design/queries.md`). All nodes
/// compute the same result from the metadata, and a node that joins or leaves moves only its own copies.
final class IndexPlacement {
    private IndexPlacement() {}

    /// The nodes that can keep an index, in the order of the topic's preference. Draining nodes come last.
    static List<NodeImage> ranking(Uuid topicId, Collection<NodeImage> nodes) {
        return nodes.stream()
                // Releases that support only older metadata versions have no search.
                .filter(node -> node.metadataVersions().newest() >= MetadataVersions.SEARCH)
                .sorted(Comparator.comparing(NodeImage::draining)
                        .thenComparingLong(node -> weight(topicId, node.id()))
                        .thenComparingInt(NodeImage::id))
                .toList();
    }

    /// A fenced node keeps its place, so that a restart rebuilds nothing. Only if all copies are on fenced nodes does
    /// the next live node stand in.
    static List<Integer> holders(Uuid topicId, Collection<NodeImage> nodes, int copies) {
        List<NodeImage> ranking = ranking(topicId, nodes);
        List<NodeImage> chosen = new ArrayList<>(ranking.subList(0, Math.min(copies, ranking.size())));
        if (chosen.stream().allMatch(NodeImage::fenced))
            ranking.stream().filter(node -> !node.fenced()).findFirst().ifPresent(chosen::add);
        return chosen.stream().map(NodeImage::id).toList();
    }

    /// Changing this function would move most indexes during an upgrade.
    private static long weight(Uuid topicId, int nodeId) {
        return mix(mix(mix(topicId.getMostSignificantBits()) ^ topicId.getLeastSignificantBits()) + nodeId);
    }

    /// The finalizer of SplitMix64.
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
