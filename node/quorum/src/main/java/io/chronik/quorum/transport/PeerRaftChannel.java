package io.chronik.quorum.transport;

import io.chronik.host.config.HostPort;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerConnection.PeerResponse;
import io.chronik.net.peer.PeerConnection.Reason;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.MetadataLog.Leader;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UpdateRaftVoterRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AddRaftVoterRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.BeginQuorumEpochRequest;
import org.apache.kafka.common.requests.EndQuorumEpochRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchSnapshotRequest;
import org.apache.kafka.common.requests.RemoveRaftVoterRequest;
import org.apache.kafka.common.requests.UpdateRaftVoterRequest;
import org.apache.kafka.common.requests.VoteRequest;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.jspecify.annotations.Nullable;

/// Sends Raft's requests to other nodes, over dedicated connections.
///
/// It also tells the metadata log when the leader's process has exited. The library would notice that only at its
/// fetch timeout.
public final class PeerRaftChannel implements RaftTransport {
    private final PeerNetwork network;
    private final ListenerName listener;
    private final int timeoutMs;
    private final AtomicInteger correlationIds = new AtomicInteger();
    private final Set<Node> watched = ConcurrentHashMap.newKeySet();
    private volatile @Nullable MetadataLog log;

    /// `timeoutMs` is the request timeout, which should equal the library's.
    public PeerRaftChannel(PeerNetwork network, String listener, int timeoutMs) {
        this.network = network;
        this.listener = ListenerName.normalised(listener);
        this.timeoutMs = timeoutMs;
    }

    @Override
    public void watch(MetadataLog told) {
        log = told;
    }

    @Override
    public int newCorrelationId() {
        return correlationIds.getAndIncrement();
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        Node destination = request.destination();
        if (destination == null) return CompletableFuture.failedStage(new DisconnectException("no address"));
        try {
            return connection(destination)
                    .send(builder(request.data()), timeoutMs)
                    .thenApply(answer -> inbound(request, destination, answer));
        } catch (
                IllegalArgumentException
                        noAddress) { // The address came from an AddRaftVoter request, and may be invalid.
            return CompletableFuture.failedStage(noAddress);
        }
    }

    private static RaftResponse.Inbound inbound(RaftRequest.Outbound request, Node from, PeerResponse answer) {
        ApiMessage body;
        try {
            body = RaftRecords.copied(answer.body().data());
        } finally {
            answer.release().run();
        }
        return new RaftResponse.Inbound(request.correlationId(), body, from);
    }

    /// Uses the library's address, which comes from the voter set or from the leader, because a new node has no
    /// image to look it up in. The library gives negative ids to bootstrap addresses whose node it does not know
    /// yet.
    private PeerConnection connection(Node destination) {
        PeerConnection connection = network.to(new HostPort(destination.host(), destination.port()), Purpose.RAFT);
        if (destination.id() >= 0 && watched.add(destination))
            connection.onClosed(reason -> onClosed(destination.id(), reason));
        return connection;
    }

    /// The kernel of a killed process closes its connections, and then refuses new ones.
    private void onClosed(int nodeId, Reason reason) {
        MetadataLog told = log;
        if (told == null || (reason != Reason.REFUSED && reason != Reason.CLOSED_BY_PEER)) return;
        Leader leader = told.leader();
        if (leader.nodeId() == nodeId) told.onLeaderGone(leader);
    }

    private static AbstractRequest.Builder<? extends AbstractRequest> builder(ApiMessage message) {
        return switch (message) {
            case FetchRequestData fetch -> new FetchRequest.SimpleBuilder(fetch);
            case FetchSnapshotRequestData fetch -> new FetchSnapshotRequest.Builder(fetch);
            case VoteRequestData vote -> new VoteRequest.Builder(vote);
            case BeginQuorumEpochRequestData begin -> new BeginQuorumEpochRequest.Builder(begin);
            case EndQuorumEpochRequestData end -> new EndQuorumEpochRequest.Builder(end);
            case AddRaftVoterRequestData add -> new AddRaftVoterRequest.Builder(add);
            case RemoveRaftVoterRequestData remove -> new RemoveRaftVoterRequest.Builder(remove);
            case UpdateRaftVoterRequestData update -> new UpdateRaftVoterRequest.Builder(update);
            case ApiVersionsRequestData versions ->
                new ApiVersionsRequest.Builder(
                        versions, ApiKeys.API_VERSIONS.oldestVersion(), ApiKeys.API_VERSIONS.latestVersion());
            default -> throw new IllegalArgumentException("Raft does not send " + message.getClass());
        };
    }

    @Override
    public ListenerName listenerName() {
        return listener;
    }

    /// The peer network owns the connections.
    @Override
    public void close() {}
}
