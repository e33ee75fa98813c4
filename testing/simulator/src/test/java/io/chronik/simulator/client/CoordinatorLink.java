package io.chronik.simulator.client;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.environment.SeededRandom;
import java.util.Comparator;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.jspecify.annotations.Nullable;

/// Routes a client's requests to the coordinator of a key. It retries until the response is something other than
/// a wrong or unavailable coordinator.
public final class CoordinatorLink {
    private static final Set<Errors> NOT_HERE = Set.of(Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE);
    private static final Set<Errors> NOT_NOW = Set.of(
            Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.CONCURRENT_TRANSACTIONS,
            Errors.REQUEST_TIMED_OUT,
            Errors.NOT_ENOUGH_REPLICAS,
            Errors.UNKNOWN_TOPIC_OR_PARTITION);

    private final Cluster cluster;
    private final SeededRandom chance;
    private final int address;
    private final CoordinatorType type;
    private final String key;
    private @Nullable ClientWire wire;
    private boolean over;

    public CoordinatorLink(Cluster cluster, SeededRandom chance, int address, CoordinatorType type, String key) {
        this.cluster = cluster;
        this.chance = chance;
        this.address = address;
        this.type = type;
        this.key = key;
    }

    /// The client is gone: nothing is asked again.
    public void end() {
        over = true;
    }

    boolean isConnectedTo(int node) {
        return wire != null && wire.node() == node;
    }

    public void ask(ApiKeys api, int version, ApiMessage data, BiConsumer<Errors, AbstractResponse> answer) {
        if (over) return;
        ClientWire to = wire;
        if (to == null || to.isClosed()) {
            find(() -> ask(api, version, data, answer));
            return;
        }
        to.ask(api, version, data, chance.between(30, 600), response -> {
            Errors error = response == null ? Errors.NETWORK_EXCEPTION : errorOf(response);
            cluster.trace("%s %s: %s of node %d: %s", type, key, api, to.node(), error);
            if (response == null || NOT_HERE.contains(error)) {
                to.close();
                again(() -> ask(api, version, data, answer));
            } else if (NOT_NOW.contains(error)) {
                again(() -> ask(api, version, data, answer));
            } else if (!over) {
                answer.accept(error, response);
            }
        });
    }

    private void again(Runnable attempt) {
        cluster.time().afterMs(chance.between(1, 30), attempt);
    }

    /// What an answer says of the whole request, or of the first part of it that failed.
    static Errors errorOf(AbstractResponse response) {
        return response.errorCounts().keySet().stream()
                .filter(error -> error != Errors.NONE && error != Errors.OPERATION_NOT_ATTEMPTED)
                .min(Comparator.comparingInt(Errors::code))
                .orElse(Errors.NONE);
    }

    /// Asks any node, which may know less than others.
    private void find(Runnable then) {
        if (over) return;
        ClientWire any =
                new ClientWire(cluster, address, chance.pick(cluster.nodes()).id());
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKeyType(type.id());
        request.coordinatorKeys().add(key);
        any.ask(ApiKeys.FIND_COORDINATOR, ClientCall.FIND_VERSION, request, chance.between(20, 200), response -> {
            if (response == null) {
                again(() -> find(then));
                return;
            }
            Coordinator found =
                    ((FindCoordinatorResponse) response).coordinators().getFirst();
            any.close();
            if (found.errorCode() == Errors.NONE.code()) wire = new ClientWire(cluster, address, found.nodeId());
            if (found.errorCode() == Errors.NONE.code()) then.run();
            else again(() -> find(then));
        });
    }
}
