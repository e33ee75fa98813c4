package io.chronik.server.holds.status;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.holds.FollowerDisks;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;

/// Carries the messages of [FollowerDisks]. A node of a release without them counts as silent. Stateless.
record HeldBytesExchange(ClusterContext cluster) {
    private static final PeerCall<FollowerDisks.Request, FollowerDisks.Response> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_HELD_BYTES, "holds", FollowerDisks.Request.class, FollowerDisks.Response.class),
            PeerNetwork.Purpose.HOLDS,
            5_000,
            1);

    void send(int follower, FollowerDisks.Request request) {
        var _ = CALL.send(cluster.peers(), follower, request)
                .thenAcceptAsync(
                        response -> cluster.replicas().holds().disks().onResponse(follower, response),
                        Thread::startVirtualThread);
    }

    void respond(ClientRequest request) {
        CALL.respond(request, asked -> cluster.replicas().holds().disks().respond(asked, cluster.replicas()::readOnly));
    }
}
