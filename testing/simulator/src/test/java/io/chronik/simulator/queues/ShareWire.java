package io.chronik.simulator.queues;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedNetwork;
import io.chronik.simulator.queues.model.Exchange;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/// A share consumer's end of a connection, with one request at a time. The node notices late, or never, that the
/// consumer has gone.
final class ShareWire {
    private final SimulatedQueue queue;
    private final Cluster cluster;
    private final SeededRandom chance;
    private final String member;
    private final int node;
    private final SimulatedNetwork.Connection requests;
    private final SimulatedNetwork.Connection responses;
    private @Nullable ShareConnection server;
    private @Nullable Consumer<@Nullable ShareReply> waiting;
    private int sentCount;

    ShareWire(SimulatedQueue queue, SeededRandom chance, String member, int address, int node) {
        this.queue = queue;
        this.cluster = queue.cluster();
        this.chance = chance;
        this.member = member;
        this.node = node;
        this.requests = cluster.network().connect(address, node);
        this.responses = cluster.network().connect(node, address);
    }

    /// Calls `then` once, with null if there is no response.
    void send(
            ApiMessage data,
            short version,
            Exchange.Request meaning,
            long timeoutMs,
            Consumer<@Nullable ShareReply> then) {
        waiting = then;
        int number = ++sentCount;
        requests.send(() -> arrive(data, version, meaning));
        cluster.time().afterMs(timeoutMs, () -> {
            if (sentCount == number) complete(null);
        });
    }

    private void arrive(ApiMessage data, short version, Exchange.Request meaning) {
        QueueProcess process = queue.process(node).orElse(null);
        if (process == null || !requests.leadsTo(process.process())) {
            reset();
            return;
        }
        if (server == null) server = process.accept(member, this::reset);
        ShareConnection end = server;
        process.process().run(() -> end.serve(data, version, meaning, reply -> responses.send(() -> complete(reply))));
    }

    /// The node's side is closed.
    private void reset() {
        responses.send(() -> complete(null));
    }

    private void complete(@Nullable ShareReply reply) {
        Consumer<@Nullable ShareReply> then = waiting;
        waiting = null;
        if (then != null) then.accept(reply);
    }

    /// What was sent may still arrive, even after the requests of the consumer's next connection.
    void close() {
        waiting = null;
        responses.close();
        requests.send(this::onClosedAtNode);
        cluster.time().afterMs(chance.between(50, 700), () -> {
            requests.close();
            onClosedAtNode();
        });
    }

    /// As when the consumer's machine loses power.
    void abandon() {
        waiting = null;
        responses.close();
    }

    private void onClosedAtNode() {
        if (server != null) server.closeByPeer();
    }
}
