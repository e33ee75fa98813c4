package io.chronik.simulator.client;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.environment.SimulatedNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/// A client's connection to one node. It closes when a request times out, although the node may still execute that
/// request.
final class ClientWire {
    private final Cluster cluster;
    private final int node;
    private final SimulatedNetwork.Connection requests;
    private final SimulatedNetwork.Connection answers;
    private final List<Waiting> waiting = new ArrayList<>();
    private boolean closed;

    private record Waiting(int number, Consumer<@Nullable AbstractResponse> answer) {}

    private int asked;

    ClientWire(Cluster cluster, int address, int node) {
        this.cluster = cluster;
        this.node = node;
        this.requests = cluster.network().connect(address, node);
        this.answers = cluster.network().connect(node, address);
    }

    int node() {
        return node;
    }

    boolean isClosed() {
        return closed;
    }

    /// `data` in `version` of `api`. Calls `answer` once: with null when there is none.
    void ask(ApiKeys api, int version, ApiMessage data, long timeoutMs, Consumer<@Nullable AbstractResponse> answer) {
        Waiting one = new Waiting(asked++, answer);
        waiting.add(one);
        requests.send(() -> cluster.node(node)
                .running()
                .ifPresentOrElse(running -> arrive(running, api, (short) version, data, one), requests::close));
        cluster.time().afterMs(timeoutMs, () -> {
            if (waiting.contains(one)) close();
        });
    }

    private void arrive(SimulatedNode.RunningNode running, ApiKeys api, short version, ApiMessage data, Waiting one) {
        if (!requests.leadsTo(running.process())) return;
        running.process()
                .run(() -> running.clientApis()
                        .serve(new ClientCall(
                                cluster,
                                running,
                                api,
                                version,
                                data,
                                response -> answers.send(() -> {
                                    if (waiting.remove(one)) one.answer.accept(response);
                                }))));
    }

    /// Who waits gets no answer.
    void close() {
        if (closed) return;
        closed = true;
        requests.close();
        answers.close();
        List<Waiting> last = List.copyOf(waiting);
        waiting.clear();
        for (Waiting one : last) one.answer.accept(null);
    }
}
