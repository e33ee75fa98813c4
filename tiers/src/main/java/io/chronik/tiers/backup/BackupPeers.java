package io.chronik.tiers.backup;

import io.chronik.admin.backup.BackupRequest;
import io.chronik.admin.backup.BackupStatus;
import io.chronik.admin.extension.Extension;
import io.chronik.base.Tags;
import io.chronik.server.peer.PeerNetwork;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;

/// The requests about the backup that nodes send each other, on the internal listener.
record BackupPeers(PeerNetwork network) {
    static final Extension<Request, Response> EXTENSION =
            new Extension<>(Tags.PEER_BACKUP, "backups", Request.class, Response.class);

    private static final int TIMEOUT_MS = 10_000;

    sealed interface Request {}

    sealed interface Response {}

    /// From the controller. If `hurry`, the node also starts copying what it has at this moment.
    record GetProgress(boolean hurry) implements Request {}

    /// From the node that an operator has asked for a backup.
    record CheckObjects() implements Request {}

    record Begun() implements Response {}

    record Progress(NodeProgress node) implements Response {}

    /// To the controller: a client's request, which the sender has authorized.
    record Forward(BackupRequest request) implements Request {}

    record Status(BackupStatus status) implements Response {}

    CompletableFuture<NodeProgress> progress(int nodeId, boolean hurry) {
        return send(nodeId, new GetProgress(hurry)).thenApply(response -> ((Progress) response).node());
    }

    CompletableFuture<Response> checkObjects(int nodeId) {
        return send(nodeId, new CheckObjects());
    }

    CompletableFuture<BackupStatus> forward(int controllerId, BackupRequest request) {
        return send(controllerId, new Forward(request)).thenApply(response -> ((Status) response).status());
    }

    private CompletableFuture<Response> send(int nodeId, Request request) {
        return network.to(nodeId, PeerNetwork.Purpose.BACKUP)
                .send(new DescribeClusterRequest.Builder(EXTENSION.request(request)), TIMEOUT_MS)
                .toCompletableFuture()
                .thenApplyAsync(
                        response -> {
                            response.release().run();
                            var data = (DescribeClusterResponseData)
                                    response.body().data();
                            Errors error = Errors.forCode(data.errorCode());
                            if (error != Errors.NONE) throw error.exception(data.errorMessage());
                            return EXTENSION.responseIn(data).orElseThrow();
                        },
                        // Thousands of partitions take too long to decode on an event loop.
                        Thread::startVirtualThread);
    }
}
