package io.chronik.tiers.backup;

import io.chronik.admin.backup.BackupRequest;
import io.chronik.admin.backup.BackupStatus;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import java.util.concurrent.CompletableFuture;

/// The requests about the backup that nodes send each other, on the internal listener.
record BackupPeers(PeerNetwork network) {
    static final PeerCall<Request, Response> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_BACKUP, "backups", Request.class, Response.class),
            PeerNetwork.Purpose.BACKUP,
            10_000);

    sealed interface Request {}

    sealed interface Response {}

    /// A request from the controller. If `hurry`, the node also starts copying what it has at this moment.
    record GetProgress(boolean hurry) implements Request {}

    /// A request from the node that an operator has asked for a backup.
    record CheckObjects() implements Request {}

    record Begun() implements Response {}

    record Progress(NodeProgress node) implements Response {}

    /// A request to the controller: a client's request, which the sender has authorized.
    record Forward(BackupRequest request) implements Request {}

    record Status(BackupStatus status) implements Response {}

    CompletableFuture<NodeProgress> progress(int nodeId, boolean hurry) {
        return CALL.send(network, nodeId, new GetProgress(hurry)).thenApply(response -> ((Progress) response).node());
    }

    CompletableFuture<Response> checkObjects(int nodeId) {
        return CALL.send(network, nodeId, new CheckObjects());
    }

    CompletableFuture<BackupStatus> forward(int controllerId, BackupRequest request) {
        return CALL.send(network, controllerId, new Forward(request))
                .thenApply(response -> ((Status) response).status());
    }
}
