package io.chronik.quorum.transport;

import io.chronik.quorum.MetadataLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;

/// The transport of a single-node quorum. Every request fails as unreachable.
public final class NoPeers implements RaftTransport {
    private final ListenerName listener;
    private final AtomicInteger correlationIds = new AtomicInteger();

    public NoPeers(String listener) {
        this.listener = ListenerName.normalised(listener);
    }

    @Override
    public void watch(MetadataLog log) {}

    @Override
    public int newCorrelationId() {
        return correlationIds.incrementAndGet();
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        return CompletableFuture.failedStage(new DisconnectException("there are no peers"));
    }

    @Override
    public ListenerName listenerName() {
        return listener;
    }

    @Override
    public void close() {}
}
