package io.chronik.quorum.host;

import io.chronik.base.Tags;
import io.chronik.net.peer.TaggedFields;
import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.directory.CommitMark;
import io.chronik.quorum.directory.UnusableDataDirectory;
import io.chronik.quorum.transport.RaftTransport;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;

/// Keeps a node from following a leader with another history. Each fetch carries the node's [CommitMark], and a leader
/// whose [CommittedEpochs] contradict it sends neither entries nor a snapshot. Thread-safe.
final class HistoryGuard implements RaftTransport {
    private final RaftTransport transport;
    private final Supplier<Optional<CommitMark>> mark;
    private volatile boolean isRejected;

    HistoryGuard(RaftTransport transport, Supplier<Optional<CommitMark>> mark) {
        this.transport = transport;
        this.mark = mark;
    }

    /// The response of the leader of `clusterId`, if `request` is a fetch from another history.
    static Optional<ApiMessage> rejection(ApiMessage request, String clusterId, CommittedEpochs epochs) {
        if (!(request instanceof FetchRequestData fetch) || !clusterId.equals(fetch.clusterId()))
            return Optional.empty();
        return CommitMark.in(fetch)
                .filter(epochs::contradicts)
                .map(_ -> TaggedFields.add(
                        RaftUtil.errorResponse(ApiKeys.FETCH, Errors.BROKER_NOT_AVAILABLE),
                        Tags.OTHER_HISTORY,
                        new byte[0]));
    }

    /// Throws once a leader has rejected this node.
    void check() {
        if (isRejected)
            throw new UnusableDataDirectory(
                    "the controller lacks metadata that this node has committed, probably because"
                            + " another node was restored from an old disk snapshot. This node's data is untouched; see"
                            + " docs/operations/replace.md");
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        if (!(request.data() instanceof FetchRequestData fetch)) return transport.send(request);
        mark.get().ifPresent(own -> own.addTo(fetch));
        return transport.send(request).thenApply(response -> {
            if (TaggedFields.find(response.data(), Tags.OTHER_HISTORY).isPresent()) isRejected = true;
            return response;
        });
    }

    @Override
    public void watch(MetadataLog log) {
        transport.watch(log);
    }

    @Override
    public int newCorrelationId() {
        return transport.newCorrelationId();
    }

    @Override
    public ListenerName listenerName() {
        return transport.listenerName();
    }

    @Override
    public void close() {
        transport.close();
    }
}
