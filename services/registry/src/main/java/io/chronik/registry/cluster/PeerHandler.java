package io.chronik.registry.cluster;

import io.chronik.api.request.AsyncResponses;
import io.chronik.net.ClientRequest;
import io.chronik.registry.cluster.PeerMessage.Probe;
import io.chronik.registry.cluster.PeerMessage.Read;
import io.chronik.registry.cluster.PeerMessage.Records;
import io.chronik.registry.cluster.PeerMessage.Rejected;
import io.chronik.registry.cluster.PeerMessage.Standing;
import io.chronik.registry.cluster.PeerMessage.Write;
import io.chronik.registry.cluster.PeerMessage.WriteResult;
import io.chronik.registry.store.RegistryUnavailableException;
import io.chronik.registry.store.WaitDeadline;
import io.chronik.replication.PartitionView;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Serves the registry's requests from other nodes. Only the internal listener receives them.
public record PeerHandler(RegistryTopic topic, Peers peers, RegistryWriter writer) {

    /// The time for one read of the log.
    static final long READ_MS = 10_000;

    /// May block.
    public void handle(ClientRequest request) {
        AsyncResponses.reply(
                request,
                respond(PeerCodec.EXTENSION.requestIn(request.body().data())),
                response -> new DescribeClusterResponse(PeerCodec.EXTENSION.response(response)));
    }

    /// Blocks for a [Read].
    CompletableFuture<? extends PeerMessage> respond(PeerMessage request) {
        return switch (request) {
            case Probe() -> CompletableFuture.completedFuture(standing());
            case Read read -> CompletableFuture.completedFuture(read(read));
            case Write write -> writer.submit(write);
            case Standing _, Records _, WriteResult _ ->
                throw new InvalidRequestException("a registry response was sent as a request");
        };
    }

    private Standing standing() {
        return topic.replica()
                .map(replica -> {
                    PartitionView view = replica.view();
                    return new Standing(
                            replica.id().topicId(),
                            view.role() == PartitionView.Role.FOLLOWING ? view.leaderEpoch() : -1);
                })
                .orElseGet(() -> new Standing(topic.id().orElse(Uuid.ZERO_UUID), -1));
    }

    private PeerMessage read(Read request) {
        try {
            return new Records(LeaderEpoch.current(topic, peers).read(request, WaitDeadline.in(READ_MS)));
        } catch (RegistryUnavailableException unavailable) {
            return Rejected.of(unavailable);
        }
    }
}
