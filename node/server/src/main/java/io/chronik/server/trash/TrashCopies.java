package io.chronik.server.trash;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/// What the disks of all nodes have of the trashed topics.
///
/// @param byTopic by topic id and node id
/// @param missingNodes those that are down or did not respond
record TrashCopies(Map<Uuid, Map<Integer, TrashFiles.Copy>> byTopic, List<Integer> missingNodes) {
    static final TrashCopies NONE = new TrashCopies(Map.of(), List.of());

    private static final PeerCall<Query, OfNode> CALL = new PeerCall<>(
            new Extension<>(Tags.TRASH, "the trash for deleted topics", Query.class, OfNode.class),
            PeerNetwork.Purpose.TRASH,
            2_000);

    private record Query(Optional<Uuid> topicId) {}

    private record OfNode(List<TrashFiles.Copy> copies) {}

    /// Asks all nodes about one topic, or about all. Blocks.
    static TrashCopies ask(ClusterContext cluster, TrashFiles files, Optional<Uuid> topicId) {
        var responses = CALL.sendToAll(cluster, new Query(topicId), _ -> new OfNode(files.copies(topicId)));
        Map<Uuid, Map<Integer, TrashFiles.Copy>> byTopic = new HashMap<>();
        responses.byNode().forEach((node, response) -> {
            for (TrashFiles.Copy copy : response.copies())
                byTopic.computeIfAbsent(copy.topicId(), _ -> new HashMap<>()).put(node, copy);
        });
        return new TrashCopies(byTopic, responses.missingNodes());
    }

    /// Handles another node's [#ask].
    static void respond(ClientRequest request, TrashFiles files) {
        CALL.respond(request, query -> new OfNode(files.copies(query.topicId())));
    }

    /// The size of the largest replica of each partition.
    long sizeBytes(Uuid topicId) {
        Map<Integer, Long> largest = new HashMap<>();
        for (TrashFiles.Copy copy : of(topicId).values()) {
            copy.sizeBytes().forEach((partition, bytes) -> largest.merge(partition, bytes, Math::max));
        }
        return largest.values().stream().mapToLong(Long::longValue).sum();
    }

    long replicatedBytes(Uuid topicId) {
        return of(topicId).values().stream()
                .flatMap(copy -> copy.sizeBytes().values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    /// Keyed by node id: the partitions whose files are gone there. A node with a new disk does not know that it had
    /// any, so a replica that was not in sync also counts if it is empty and another is not.
    Map<Integer, Set<Integer>> missing(TrashedTopic topic) {
        Map<Integer, TrashFiles.Copy> copies = of(topic.id());
        Set<Integer> withRecords = new HashSet<>();
        copies.values().forEach(copy -> withRecords.addAll(copy.sizeBytes().keySet()));
        Map<Integer, Set<Integer>> missing = new HashMap<>();
        copies.forEach((node, copy) -> {
            Set<Integer> gone = new HashSet<>(copy.missing());
            for (int index : withRecords) {
                PartitionImage state = topic.partitions().get(index);
                if (state.replicas().contains(node)
                        && !state.isCandidate(node)
                        && !copy.sizeBytes().containsKey(index)) gone.add(index);
            }
            missing.put(node, gone);
        });
        return missing;
    }

    private Map<Integer, TrashFiles.Copy> of(Uuid topicId) {
        return byTopic.getOrDefault(topicId, Map.of());
    }
}
