package io.chronik.server.trash;

import io.chronik.admin.extension.Extension;
import io.chronik.base.Tags;
import io.chronik.metadata.NodeImage;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.peer.PeerConnection;
import io.chronik.server.peer.PeerNetwork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// What the disks of all nodes have of the trashed topics.
///
/// @param byTopic by topic id and node id
/// @param missingNodes those that are down or did not respond
record TrashCopies(Map<Uuid, Map<Integer, TrashFiles.Copy>> byTopic, List<Integer> missingNodes) {
    static final TrashCopies NONE = new TrashCopies(Map.of(), List.of());

    private static final int TIMEOUT_MS = 2_000;
    private static final Extension<Query, OfNode> EXTENSION =
            new Extension<>(Tags.TRASH, "the trash for deleted topics", Query.class, OfNode.class);

    private record Query(Optional<Uuid> topicId) {}

    private record OfNode(List<TrashFiles.Copy> copies) {}

    /// Asks all nodes about one topic, or about all. Blocks.
    static TrashCopies ask(ClusterContext cluster, TrashFiles files, Optional<Uuid> topicId) {
        SortedMap<Integer, CompletableFuture<OfNode>> responses = new TreeMap<>();
        List<Integer> missingNodes = new ArrayList<>();
        for (NodeImage node : cluster.metadata().image().nodes().values()) {
            if (node.id() == cluster.nodeId()) continue;
            if (node.fenced()) missingNodes.add(node.id());
            else responses.put(node.id(), ask(cluster.peers().to(node.id(), PeerNetwork.Purpose.TRASH), topicId));
        }
        responses.put(cluster.nodeId(), CompletableFuture.completedFuture(new OfNode(files.copies(topicId))));
        Map<Uuid, Map<Integer, TrashFiles.Copy>> byTopic = new HashMap<>();
        responses.forEach((node, response) -> {
            try {
                for (TrashFiles.Copy copy : response.join().copies()) {
                    byTopic.computeIfAbsent(copy.topicId(), _ -> new HashMap<>())
                            .put(node, copy);
                }
            } catch (CompletionException noResponse) {
                missingNodes.add(node);
            }
        });
        return new TrashCopies(byTopic, missingNodes.stream().sorted().toList());
    }

    private static CompletableFuture<OfNode> ask(PeerConnection node, Optional<Uuid> topicId) {
        return node.send(new DescribeClusterRequest.Builder(EXTENSION.request(new Query(topicId))), TIMEOUT_MS)
                .thenApply(response -> {
                    response.release().run();
                    return EXTENSION
                            .responseIn((DescribeClusterResponseData)
                                    response.body().data())
                            .orElseThrow();
                })
                .toCompletableFuture();
    }

    /// Handles another node's [#ask].
    static void respond(ClientRequest request, TrashFiles files) {
        Query query =
                EXTENSION.requestIn((DescribeClusterRequestData) request.body().data());
        request.reply(new DescribeClusterResponse(EXTENSION.response(new OfNode(files.copies(query.topicId())))));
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

    /// By node id, the partitions whose files are gone there.
    Map<Integer, Set<Integer>> missing(Uuid topicId) {
        Map<Integer, Set<Integer>> missing = new HashMap<>();
        of(topicId).forEach((node, copy) -> missing.put(node, copy.missing()));
        return missing;
    }

    private Map<Integer, TrashFiles.Copy> of(Uuid topicId) {
        return byTopic.getOrDefault(topicId, Map.of());
    }
}
