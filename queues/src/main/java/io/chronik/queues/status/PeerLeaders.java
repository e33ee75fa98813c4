package io.chronik.queues.status;

import io.chronik.admin.extension.Extension;
import io.chronik.admin.share.QueueStatus.Result;
import io.chronik.admin.share.QueueStatusRequest;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.peer.PeerNetwork;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Carries status requests between nodes, on the internal listener. There a node reports only what it leads.
record PeerLeaders(int localNodeId, LedQueues local, PeerNetwork network) implements QueueStatusReader.Leaders {
    private static final Extension<QueueStatusRequest, QueueStatusRequest.Response> EXTENSION =
            QueueStatusRequest.extension();

    private static final int TIMEOUT_MS = LedQueues.MAX_WAIT_MS + 1_000;

    @Override
    public CompletableFuture<List<Result>> ask(int nodeId, QueueStatusRequest request) {
        if (nodeId == localNodeId)
            return CompletableFuture.supplyAsync(() -> local.read(request), Thread::startVirtualThread);
        return network.to(nodeId, PeerNetwork.Purpose.QUEUE_STATUS)
                .send(new DescribeClusterRequest.Builder(EXTENSION.request(request)), TIMEOUT_MS)
                .toCompletableFuture()
                .thenApplyAsync(
                        response -> {
                            response.release().run();
                            var data = (DescribeClusterResponseData)
                                    response.body().data();
                            return EXTENSION.responseIn(data).orElseThrow().partitions();
                        },
                        // Thousands of partitions take too long to decode on an event loop.
                        Thread::startVirtualThread);
    }

    /// Handles another node's [#ask]. Blocks.
    void respond(ClientRequest request) {
        QueueStatusRequest asked =
                EXTENSION.requestIn((DescribeClusterRequestData) request.body().data());
        request.reply(
                new DescribeClusterResponse(EXTENSION.response(new QueueStatusRequest.Response(local.read(asked)))));
    }
}
