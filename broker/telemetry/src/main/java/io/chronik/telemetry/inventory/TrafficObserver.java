package io.chronik.telemetry.inventory;

import io.chronik.host.isolation.FeatureGuard;
import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingRequest;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.api.RequestObserver;
import io.chronik.telemetry.payload.DecodedPush;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;

/// Finds the client of each request, and has its traffic counted. A connection belongs to the client that its first
/// request after ApiVersions names. Thread-safe.
public final class TrafficObserver implements RequestObserver {
    private final ClientInventory inventory;
    private final LongSupplier clockNs;
    private final FeatureGuard guard;

    /// Keyed by connection id. Empty for a client that the inventory had no room for.
    private final Map<Long, Optional<TrafficCounter>> counters = new ConcurrentHashMap<>();

    /// `clockNs` is the clock of [ClientRequest#receivedNs].
    public TrafficObserver(ClientInventory inventory, LongSupplier clockNs, FeatureGuard guard) {
        this.inventory = inventory;
        this.clockNs = clockNs;
        this.guard = guard;
    }

    @Override
    public ClientRequest observe(ClientRequest request) {
        if (request.header().apiKey() == ApiKeys.API_VERSIONS) return request;
        Optional<TrafficCounter> known = counters.get(request.connection().id());
        TrafficCounter counter = (known != null ? known : open(request)).orElse(null);
        if (counter == null) return request;
        counter.client().onRequest(request.receivedNs());
        if (request.body() instanceof ProduceRequest produce) counter.onProduce(produce.data(), request.receivedNs());
        return new Observed(request, counter);
    }

    private Optional<TrafficCounter> open(ClientRequest request) {
        long id = request.connection().id();
        TrackedClient client = inventory.onConnected(ClientKey.of(request), request.receivedNs());
        Optional<TrafficCounter> counter = Optional.ofNullable(client).map(TrafficCounter::new);
        counters.put(id, counter);
        request.connection().onClose(() -> {
            counters.remove(id);
            if (client != null) inventory.onDisconnected(client, clockNs.getAsLong());
        });
        return counter;
    }

    /// Where a push on this connection goes. It stays valid when the connection closes, as it does after a client's
    /// last push.
    public Consumer<DecodedPush> receiverOf(ClientConnection connection, Uuid instanceId, int intervalMs) {
        Optional<TrafficCounter> counter = counters.getOrDefault(connection.id(), Optional.empty());
        return push ->
                counter.ifPresent(found -> found.client().onPushed(instanceId, push, intervalMs, clockNs.getAsLong()));
    }

    private final class Observed extends DelegatingRequest {
        private final TrafficCounter counter;

        Observed(ClientRequest request, TrafficCounter counter) {
            super(request);
            this.counter = counter;
        }

        /// This may run on a partition's lane, where an exception would stop the node.
        @Override
        public void reply(AbstractResponse response) {
            try {
                counter.onResponse(response, receivedNs(), clockNs.getAsLong());
            } catch (Throwable unforeseen) {
                var _ = guard.onRequestFailed(unforeseen);
            }
            request.reply(response);
        }

        @Override
        public void fail(Throwable failure) {
            try {
                Errors error = Errors.forException(ErrorResponses.causeOf(failure));
                counter.onErrors(header().apiKey(), error, 1, clockNs.getAsLong());
            } catch (Throwable unforeseen) {
                var _ = guard.onRequestFailed(unforeseen);
            }
            request.fail(failure);
        }
    }
}
