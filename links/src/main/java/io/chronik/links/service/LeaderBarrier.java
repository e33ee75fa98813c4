package io.chronik.links.service;

import io.chronik.admin.extension.Extension;
import io.chronik.base.Tags;
import io.chronik.links.control.LinkChange;
import io.chronik.links.control.LinkChanges;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.link.Mirror;
import io.chronik.server.api.AsyncResponses;
import io.chronik.server.controller.MetadataService;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.peer.PeerNetwork.Purpose;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Waits until the leaders of some topics have applied all committed metadata. A leader that has not yet seen a
/// promotion would reject a producer with an error that it does not retry.
public final class LeaderBarrier {
    private static final Extension<LinkChange.CatchUp, Boolean> EXTENSION =
            new Extension<>(Tags.PEER_LINK_BARRIER, "cluster links", LinkChange.CatchUp.class, Boolean.class);
    private static final int TIMEOUT_MS = 2_000;

    private LeaderBarrier() {}

    /// Blocks. A leader that does not respond in time is about to be replaced, so it is not waited for.
    static void await(ClusterContext cluster, List<Mirror> mirrors) {
        ClusterImage image = cluster.metadata().image();
        List<CompletableFuture<Boolean>> leaders = mirrors.stream()
                .flatMap(mirror -> image.topic(mirror.topicId()).stream())
                .flatMap(topic -> topic.partitions().stream())
                .filter(PartitionImage::hasLeader)
                .map(PartitionImage::leader)
                .distinct()
                .map(leader -> ask(cluster, leader)
                        .completeOnTimeout(false, TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .exceptionally(_ -> false))
                .toList();
        leaders.forEach(CompletableFuture::join);
    }

    /// Serves another node's request. Does not block.
    public static void handle(MetadataService metadata, ClientRequest request) {
        AsyncResponses.reply(request, catchUp(metadata), _ -> new DescribeClusterResponse(EXTENSION.response(true)));
    }

    private static CompletableFuture<Boolean> ask(ClusterContext cluster, int nodeId) {
        if (nodeId == cluster.nodeId()) return catchUp(cluster.metadata());
        return cluster.peers()
                .to(nodeId, Purpose.LINK_PROBES)
                .send(new DescribeClusterRequest.Builder(EXTENSION.request(new LinkChange.CatchUp())), TIMEOUT_MS)
                .thenApply(response -> {
                    response.release().run();
                    return true;
                })
                .toCompletableFuture();
    }

    private static CompletableFuture<Boolean> catchUp(MetadataService metadata) {
        return LinkChanges.DECISION.submit(metadata, new LinkChange.CatchUp());
    }
}
