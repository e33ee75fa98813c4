package io.chronik.links.fetch;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;

/// The requests that the fetchers of different nodes send each other, on the internal listener.
record LinkPeers(PeerNetwork network) {
    private static final Extension<Request, Response> EXTENSION =
            new Extension<>(Tags.PEER_LINK_PROGRESS, "cluster links", Request.class, Response.class);

    static final PeerCall<Request, Response> CALL = new PeerCall<>(EXTENSION, Purpose.LINK_THROTTLE, 1_000);

    sealed interface Request {}

    sealed interface Response {}

    /// Asks for the partitions of these topics that the node leads, within `timeoutMs`.
    record GetProgress(List<Uuid> topicIds, boolean probe, int timeoutMs) implements Request {}

    record Progress(List<PartitionProgress> partitions) implements Response {}

    record GetDemand(String link) implements Request {}

    /// See [LinkThrottle].
    record Demand(long bytesPerSecond) implements Response {}

    CompletableFuture<List<PartitionProgress>> progress(int nodeId, GetProgress request, int timeoutMs) {
        return new PeerCall<>(EXTENSION, request.probe() ? Purpose.LINK_PROBES : Purpose.LINK_STATUS, timeoutMs)
                .send(network, nodeId, request)
                .thenApply(response -> ((Progress) response).partitions());
    }

    CompletableFuture<Long> demand(int nodeId, String link) {
        return CALL.send(network, nodeId, new GetDemand(link))
                .thenApply(response -> ((Demand) response).bytesPerSecond());
    }
}
