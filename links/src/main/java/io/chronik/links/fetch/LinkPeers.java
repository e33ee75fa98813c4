package io.chronik.links.fetch;

import io.chronik.admin.extension.Extension;
import io.chronik.base.Tags;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.server.peer.PeerNetwork;
import io.chronik.server.peer.PeerNetwork.Purpose;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;

/// The requests that the fetchers of different nodes send each other, on the internal listener.
record LinkPeers(PeerNetwork network) {
    static final Extension<Request, Response> EXTENSION =
            new Extension<>(Tags.PEER_LINK_PROGRESS, "cluster links", Request.class, Response.class);

    private static final int DEMAND_TIMEOUT_MS = 1_000;

    sealed interface Request {}

    sealed interface Response {}

    /// Asks for the partitions of these topics that the node leads, within `timeoutMs`.
    record GetProgress(List<Uuid> topicIds, boolean probe, int timeoutMs) implements Request {}

    record Progress(List<PartitionProgress> partitions) implements Response {}

    record GetDemand(String link) implements Request {}

    /// See [LinkThrottle].
    record Demand(long bytesPerSecond) implements Response {}

    CompletableFuture<List<PartitionProgress>> progress(int nodeId, GetProgress request, int timeoutMs) {
        return send(nodeId, request.probe() ? Purpose.LINK_PROBES : Purpose.LINK_STATUS, request, timeoutMs)
                .thenApply(response -> ((Progress) response).partitions());
    }

    CompletableFuture<Long> demand(int nodeId, String link) {
        return send(nodeId, Purpose.LINK_THROTTLE, new GetDemand(link), DEMAND_TIMEOUT_MS)
                .thenApply(response -> ((Demand) response).bytesPerSecond());
    }

    private CompletableFuture<Response> send(int nodeId, Purpose purpose, Request request, int timeoutMs) {
        return network.to(nodeId, purpose)
                .send(new DescribeClusterRequest.Builder(EXTENSION.request(request)), timeoutMs)
                .toCompletableFuture()
                .thenApplyAsync(
                        response -> {
                            response.release().run();
                            var data = (DescribeClusterResponseData)
                                    response.body().data();
                            Errors.forCode(data.errorCode()).maybeThrow();
                            return EXTENSION.responseIn(data).orElseThrow();
                        },
                        // Thousands of partitions take too long to decode on an event loop.
                        Thread::startVirtualThread);
    }
}
