package io.chronik.quorum.transport;

import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;

/// Reports the quorum's requests and their responses to a meter.
public record MeteredTransport(RaftTransport transport, Meter meter) implements RaftTransport.Decorator {

    /// Called on any thread.
    public interface Meter {
        void onRequest(ApiMessage request);

        void onResponse(ApiMessage answer);
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        meter.onRequest(request.data());
        return transport.send(request).thenApply(answer -> {
            meter.onResponse(answer.data());
            return answer;
        });
    }
}
