package io.chronik.net.peer;

import io.chronik.base.Lane;
import io.chronik.host.config.HostPort;
import io.chronik.net.peer.PeerConnection.PeerResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/// Nodes whose answers a test gives.
public final class ScriptedPeers implements PeerNetwork {
    private final Lane lane;
    private final Map<String, Peer> peers = new HashMap<>();

    public ScriptedPeers(Lane lane) {
        this.lane = lane;
    }

    @Override
    public Peer to(int nodeId, Purpose purpose) {
        return peers.computeIfAbsent(nodeId + "/" + purpose, _ -> new Peer());
    }

    @Override
    public Peer to(HostPort address, Purpose purpose) {
        return peers.computeIfAbsent(address + "/" + purpose, _ -> new Peer());
    }

    @Override
    public void close() {}

    public record Asked(AbstractRequest request, CompletableFuture<PeerResponse> answer, long atMs, Runnable release) {
        public void reply(AbstractResponse response) {
            answer.complete(new PeerResponse(response, release));
        }
    }

    /// The connection to one node for one purpose.
    public final class Peer implements PeerConnection {
        public final ArrayDeque<Asked> asked = new ArrayDeque<>();
        public final List<Long> askedAtMs = new ArrayList<>();
        /// Answers whose memory was given back.
        public int released;
        private final List<Consumer<Reason>> told = new ArrayList<>();

        @Override
        public CompletionStage<PeerResponse> send(
                AbstractRequest.Builder<? extends AbstractRequest> request, int timeoutMs) {
            CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
            asked.add(new Asked(request.build(), answer, lane.nowMs(), () -> released++));
            askedAtMs.add(lane.nowMs());
            lane.after(timeoutMs, () -> answer.completeExceptionally(new TimeoutException("silent")));
            return answer;
        }

        @Override
        public void onClosed(Consumer<Reason> listener) {
            told.add(listener);
        }

        public Asked next() {
            return asked.removeFirst();
        }

        public void breakOff(Reason reason) {
            while (!asked.isEmpty()) next().answer().completeExceptionally(new DisconnectException());
            told.forEach(listener -> listener.accept(reason));
        }
    }
}
