package io.chronik.links.service;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.links.control.LinkChange;
import io.chronik.links.control.LinkChanges;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.link.Mirror;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Waits until the leaders of some topics have applied all committed metadata. A leader that has not yet seen a
/// promotion would reject a producer with an error that it does not retry.
public final class LeaderBarrier {
    private static final int TIMEOUT_MS = 2_000;
    private static final PeerCall<LinkChange.CatchUp, Boolean> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_LINK_BARRIER, "cluster links", LinkChange.CatchUp.class, Boolean.class),
            PeerNetwork.Purpose.LINK_PROBES,
            TIMEOUT_MS);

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
                .map(leader -> CALL.send(cluster, leader, new LinkChange.CatchUp(), change -> catchUp(cluster, change))
                        .completeOnTimeout(false, TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .exceptionally(_ -> false))
                .toList();
        leaders.forEach(CompletableFuture::join);
    }

    /// Serves another node's request. Blocks.
    public static void handle(ClusterContext cluster, ClientRequest request) {
        CALL.respond(request, change -> catchUp(cluster, change));
    }

    private static boolean catchUp(ClusterContext cluster, LinkChange.CatchUp change) {
        return LinkChanges.DECISION.await(cluster.metadata(), change);
    }
}
