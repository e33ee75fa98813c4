package io.chronik.server.api.internal;

import io.chronik.api.request.ApiHandler;
import io.chronik.api.request.AsyncResponses;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.cluster.ControllerHandlers;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.ControllerService;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.BrokerHeartbeatRequest;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;
import org.apache.kafka.common.requests.BrokerRegistrationResponse;

/// The controller's handlers on the internal listener: registration, heartbeats, ISR changes and producer id
/// allocation. Every node except the controller responds with NOT_CONTROLLER.
public final class InternalControllerHandlers {
    /// A heartbeat connection whose close is reported to the controller.
    private record Watched(long connection, int node) {}

    private final ControllerService controller;
    private final Set<Watched> watched = ConcurrentHashMap.newKeySet();

    public InternalControllerHandlers(ControllerService controller) {
        this.controller = controller;
    }

    public Map<ApiKeys, ApiHandler> handlers() {
        Map<ApiKeys, ApiHandler> handlers = new ControllerHandlers(controller).of(ControllerRequests.OF_NODES);
        handlers.put(
                ApiKeys.BROKER_REGISTRATION,
                request -> AsyncResponses.reply(
                        request,
                        controller.registerBroker(((BrokerRegistrationRequest) request.body()).data()),
                        BrokerRegistrationResponse::new));
        handlers.put(ApiKeys.BROKER_HEARTBEAT, this::heartbeat);
        return handlers;
    }

    private void heartbeat(ClientRequest request) {
        BrokerHeartbeatRequestData beat = ((BrokerHeartbeatRequest) request.body()).data();
        Watched connection = new Watched(request.connection().id(), beat.brokerId());
        if (watched.add(connection)) {
            request.connection().onClose(() -> {
                watched.remove(connection);
                controller.onDisconnected(connection.node(), connection.connection());
            });
        }
        AsyncResponses.reply(
                request, controller.brokerHeartbeat(beat, connection.connection()), BrokerHeartbeatResponse::new);
    }
}
