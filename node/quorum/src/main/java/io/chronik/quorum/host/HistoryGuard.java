package io.chronik.quorum.host;

import io.chronik.base.Tags;
import io.chronik.net.peer.TaggedFields;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.directory.CommitMark;
import io.chronik.quorum.directory.UnusableDataDirectory;
import io.chronik.quorum.transport.RaftTransport;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;

/// Keeps a node from following a leader with another history. Each fetch carries the node's [CommitMark], and a leader
/// whose [CommittedEpochs] contradict it sends neither entries nor a snapshot. Thread-safe.
final class HistoryGuard implements RaftTransport.Decorator {
    private final RaftTransport transport;
    private final Supplier<Optional<CommitMark>> mark;
    private volatile boolean isRejected;

    HistoryGuard(RaftTransport transport, Supplier<Optional<CommitMark>> mark) {
        this.transport = transport;
        this.mark = mark;
    }

    /// The response of `self`, if `request` is a fetch from another history by a node that would follow it.
    static Optional<ApiMessage> rejection(
            ApiMessage request, NodeIdentity self, LeaderAndEpoch leader, CommittedEpochs epochs) {
        if (!(request instanceof FetchRequestData fetch) || !follows(fetch, self, leader)) return Optional.empty();
        return CommitMark.in(fetch)
                .filter(epochs::contradicts)
                .map(_ -> TaggedFields.add(
                        RaftUtil.errorResponse(ApiKeys.FETCH, Errors.BROKER_NOT_AVAILABLE),
                        Tags.OTHER_HISTORY,
                        new byte[0]));
    }

    /// A restarted leader still names itself for its old epoch, and must not stop nodes that only look for the leader.
    private static boolean follows(FetchRequestData fetch, NodeIdentity self, LeaderAndEpoch leader) {
        return leader.isLeader(self.nodeId())
                && self.internalClusterId().equals(fetch.clusterId())
                && fetch.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(partition -> partition.currentLeaderEpoch() == leader.epoch());
    }

    /// Throws once a leader has turned out to lack the mark. Call it after each poll, before a snapshot can arrive.
    void check() {
        if (isRejected)
            throw new UnusableDataDirectory(
                    "the controller lacks metadata that this node has committed, probably because"
                            + " another node was restored from an old disk snapshot. This node's data is untouched; see"
                            + " docs/operations/replace.md");
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        CommitMark own = mark.get().orElse(null);
        if (own == null || !(request.data() instanceof FetchRequestData fetch)) return transport.send(request);
        own.addTo(fetch);
        return transport.send(request).thenApply(response -> {
            if (response.data() instanceof FetchResponseData fetched && own.isForgottenIn(fetched, false))
                isRejected = true;
            return response;
        });
    }

    @Override
    public RaftTransport transport() {
        return transport;
    }
}
