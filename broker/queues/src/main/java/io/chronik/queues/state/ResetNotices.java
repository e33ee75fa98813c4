package io.chronik.queues.state;

import io.chronik.api.extension.PeerCall;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.Tags;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.share.SharePartitionKey;

/// Tells the leader of a partition that an operator has reset or deleted a share group's state for it. Otherwise it
/// would deliver from the old position until its next write is fenced. Any thread.
record ResetNotices(StateService.Context node, List<Consumer<SharePartitionKey>> listeners) implements ApiHandler {
    private static final PeerCall<Reset, Noted> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_SHARE_RESET, "share groups", Reset.class, Noted.class),
            PeerNetwork.Purpose.SHARE_ADMIN,
            2_000);

    private record Reset(String groupId, Uuid topicId, int partition) {}

    private record Noted() {}

    /// Completes when the leader has been told, or could not be reached.
    CompletableFuture<Void> send(SharePartitionKey key) {
        int leader = node.metadata()
                .image()
                .partition(key.topicIdPartition())
                .map(PartitionImage::leader)
                .orElse(PartitionImage.NO_LEADER);
        if (leader == node.nodeId()) tell(key);
        if (leader == node.nodeId() || leader == PartitionImage.NO_LEADER)
            return CompletableFuture.completedFuture(null);
        return CALL.trySend(node.peers(), leader, new Reset(key.groupId(), key.topicId(), key.partition()))
                .thenAccept(_ -> {});
    }

    @Override
    public void handle(ClientRequest request) {
        CALL.respond(request, reset -> {
            tell(SharePartitionKey.getInstance(reset.groupId(), reset.topicId(), reset.partition()));
            return new Noted();
        });
    }

    private void tell(SharePartitionKey key) {
        listeners.forEach(listener -> listener.accept(key));
    }
}
