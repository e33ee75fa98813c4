package io.chronik.partitions.replica;

import io.chronik.api.request.ApiHandler;
import io.chronik.host.config.HostPort;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/// Connections between the nodes of a test. What passes is turned into the protocol's bytes and back; responses
/// leave in the order of the requests; the memory of a response is overwritten when it is given back.
final class InMemoryNetwork {
    private record Link(int from, int to) {}

    private final Executor wires;
    private final Map<Integer, ApiHandler> handlers = new ConcurrentHashMap<>();
    private final Map<Link, Wire> links = new ConcurrentHashMap<>();
    private final Set<Integer> cutOff = ConcurrentHashMap.newKeySet();
    final AtomicInteger framesHeld = new AtomicInteger();
    final AtomicInteger releasedTwice = new AtomicInteger();
    final AtomicInteger requests = new AtomicInteger();

    /// `wires`: runs what arrives, one event at a time.
    InMemoryNetwork(Executor wires) {
        this.wires = wires;
    }

    void serve(int node, ApiHandler handler) {
        handlers.put(node, handler);
    }

    /// Ends what is under way to and from `node`, and rejects what comes until it is [#heal]ed.
    void cutOff(int node) {
        cutOff.add(node);
        links.forEach((link, wire) -> {
            if (link.from == node || link.to == node) wires.execute(wire::breakUp);
        });
    }

    void heal(int node) {
        cutOff.remove(node);
    }

    PeerNetwork of(int from) {
        return new PeerNetwork() {
            @Override
            public PeerConnection to(int nodeId, Purpose purpose) {
                return links.computeIfAbsent(new Link(from, nodeId), link -> new Wire(link.from, link.to));
            }

            @Override
            public PeerConnection to(HostPort address, Purpose purpose) {
                throw new UnsupportedOperationException();
            }

            @Override
            public void close() {}
        };
    }

    /// A connection as the side sees it that serves it, and what it has been asked.
    private record End(RecordedConnection connection, Queue<Call> calls) {
        End() {
            this(new RecordedConnection(), new ArrayDeque<>());
        }
    }

    private record Call(RecordedRequest request, CompletableFuture<PeerConnection.PeerResponse> answer) {}

    /// One node's connection to another. Its state is touched on the wires only.
    private final class Wire implements PeerConnection {
        private final int from;
        private final int to;
        private final List<Consumer<Reason>> told = new ArrayList<>();
        private End end = new End();

        Wire(int from, int to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public CompletionStage<PeerResponse> send(
                AbstractRequest.Builder<? extends AbstractRequest> builder, int timeoutMs) {
            CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
            AbstractRequest sent = builder.build(builder.latestAllowedVersion());
            AbstractRequest received = RecordedRequest.received(sent.apiKey(), sent.version(), sent.data());
            requests.incrementAndGet();
            wires.execute(() -> arrive(received, answer));
            return answer;
        }

        private void arrive(AbstractRequest body, CompletableFuture<PeerResponse> answer) {
            ApiHandler handler = handlers.get(to);
            if (handler == null || cutOff.contains(from) || cutOff.contains(to)) {
                answer.completeExceptionally(new DisconnectException());
                return;
            }
            End asked = end;
            RecordedRequest request = new RecordedRequest(body, asked.connection);
            asked.calls.add(new Call(request, answer));
            var _ = request.answer().thenRun(() -> wires.execute(() -> flush(asked)));
            handler.handle(request);
        }

        void breakUp() {
            End broken = end;
            end = new End();
            for (Call call : broken.calls) call.answer.completeExceptionally(new DisconnectException());
            broken.calls.clear();
            broken.connection.close();
            told.forEach(one -> one.accept(Reason.CLOSED_BY_PEER));
        }

        private void flush(End asked) {
            for (Call next; (next = asked.calls.peek()) != null && !next.request.waits(); ) {
                asked.calls.remove();
                next.answer.complete(overTheWire(next.request));
            }
        }

        @Override
        public void onClosed(Consumer<Reason> listener) {
            wires.execute(() -> told.add(listener));
        }
    }

    private PeerConnection.PeerResponse overTheWire(RecordedRequest answered) {
        AbstractRequest request = answered.body();
        AbstractResponse reply = answered.answer().join();
        ByteBuffer frame = MessageUtil.toByteBufferAccessor(reply.data(), request.version())
                .buffer();
        framesHeld.incrementAndGet();
        AtomicBoolean released = new AtomicBoolean();
        var body = AbstractResponse.parseResponse(request.apiKey(), new ByteBufferAccessor(frame), request.version());
        return new PeerConnection.PeerResponse(body, () -> {
            if (!released.compareAndSet(false, true)) {
                releasedTwice.incrementAndGet();
                return;
            }
            for (int at = 0; at < frame.limit(); at++) frame.put(at, (byte) 0xEE);
            framesHeld.decrementAndGet();
        });
    }
}
