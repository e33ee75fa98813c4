package io.chronik.queues.status;

import io.chronik.admin.share.QueueStatus.Result;
import io.chronik.admin.share.QueueStatusRequest;
import io.chronik.api.extension.PeerCall;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.server.feature.ClusterContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Carries status requests between nodes, on the internal listener. There a node reports only what it leads.
record PeerLeaders(ClusterContext cluster, LedQueues local) implements QueueStatusReader.Leaders {

    private static final PeerCall<QueueStatusRequest, QueueStatusRequest.Response> CALL = new PeerCall<>(
            QueueStatusRequest.extension(), PeerNetwork.Purpose.QUEUE_STATUS, LedQueues.MAX_WAIT_MS + 1_000);

    @Override
    public CompletableFuture<List<Result>> ask(int nodeId, QueueStatusRequest request) {
        return CALL.send(cluster, nodeId, request, this::read).thenApply(QueueStatusRequest.Response::partitions);
    }

    /// Handles another node's [#ask]. Blocks.
    void respond(ClientRequest request) {
        CALL.respond(request, this::read);
    }

    private QueueStatusRequest.Response read(QueueStatusRequest request) {
        return new QueueStatusRequest.Response(local.read(request));
    }
}
