package io.chronik.server.feature;

import io.chronik.api.records.BatchCheck;
import io.chronik.api.request.ApiHandler;
import io.chronik.api.request.ServiceRequests;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.host.startup.StartFailure;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.ProtocolExtensions;
import io.chronik.partitions.api.RequestObserver;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizationTable;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/// The Kafka requests that features serve. A handler can only be registered together with the permissions that its
/// request needs, and every registered API is advertised in ApiVersions.
public final class ApiRegistry implements ServiceRequests {
    private final AuthorizationTable table;
    private final Registered all;
    private final FeatureGuard guard;

    /// Shared by the views of all features.
    private static final class Registered {
        final Map<ApiKeys, ApiHandler> forClients = new EnumMap<>(ApiKeys.class);
        final Map<ApiKeys, ApiHandler> forNodes = new EnumMap<>(ApiKeys.class);
        final Map<Integer, ApiHandler> clientExtensions = new HashMap<>();
        final Map<Integer, ApiHandler> nodeExtensions = new HashMap<>();
        BatchCheck.Source batchChecks = BatchCheck.Source.NONE;
        RequestObserver observer = RequestObserver.NONE;
        boolean frozen;
    }

    /// The handlers of all features, by API.
    ///
    /// @param forNodes those that the internal listener serves as well
    public record Handlers(
            Map<ApiKeys, ApiHandler> forClients,
            Map<ApiKeys, ApiHandler> forNodes,
            ProtocolExtensions clientExtensions,
            ProtocolExtensions nodeExtensions,
            BatchCheck.Source batchChecks,
            RequestObserver observer) {}

    public ApiRegistry(AuthorizationTable table) {
        this(table, new Registered(), FeatureGuard.REQUIRED);
    }

    private ApiRegistry(AuthorizationTable table, Registered all, FeatureGuard guard) {
        this.table = table;
        this.all = all;
        this.guard = guard;
    }

    ApiRegistry guardedBy(FeatureGuard feature) {
        return new ApiRegistry(table, all, feature);
    }

    @Override
    public ApiRegistry stateless() {
        return guard.isOptional() ? guardedBy(new FeatureGuard(guard.name())) : this;
    }

    /// Serves the API that `authorization` names on the client listeners. `handler` sees only the parts of a request
    /// that the client is authorized for.
    public void add(ApiAuthorization<?, ?> authorization, ApiHandler handler) {
        ApiKeys api = authorization.api();
        if (all.frozen) throw new IllegalStateException(api + " must be registered during the install phase");
        if (all.forClients.putIfAbsent(api, GuardedRequest.around(handler, guard)) != null)
            throw new IllegalArgumentException(api + " is registered twice");
        table.add(authorization);
    }

    /// Like [#add], for an API that nodes also send to each other. The internal listener serves it without ACLs. It
    /// advertises its APIs before features are installed, so [Apis][io.chronik.partitions.api.Apis] must list this
    /// one.
    public void addInterBroker(ApiAuthorization<?, ?> authorization, ApiHandler handler) {
        add(authorization, handler);
        all.forNodes.put(authorization.api(), GuardedRequest.around(handler, guard));
    }

    @Override
    public void addExtension(int tag, ApiHandler handler) {
        register(all.clientExtensions, tag, handler);
    }

    @Override
    public void addInterBrokerExtension(int tag, ApiHandler handler) {
        register(all.nodeExtensions, tag, handler);
    }

    private void register(Map<Integer, ApiHandler> extensions, int tag, ApiHandler handler) {
        if (all.frozen) throw new IllegalStateException("tag " + tag + " must be registered during the install phase");
        if (extensions.putIfAbsent(tag, GuardedRequest.around(handler, guard)) != null)
            throw new IllegalArgumentException("tag " + tag + " is registered twice");
    }

    @Override
    public void checkBatchesWith(BatchCheck.Source checks) {
        if (guard.isOptional()) throw new StartFailure(guard.name() + " checks batches, so it cannot be optional");
        if (all.frozen) throw new IllegalStateException("batch checks must be registered during the install phase");
        if (!all.batchChecks.equals(BatchCheck.Source.NONE))
            throw new IllegalArgumentException("batch checks are registered twice");
        all.batchChecks = checks;
    }

    /// Watches all requests on the client listeners. Only one feature can do so.
    public void observeWith(RequestObserver added) {
        if (all.frozen) throw new IllegalStateException("an observer must be registered during the install phase");
        if (!all.observer.equals(RequestObserver.NONE))
            throw new IllegalArgumentException("two observers are registered");
        all.observer = guard.isOptional() ? request -> observe(added, request) : added;
    }

    /// The request is not the feature's own, so it goes on whatever happens.
    private ClientRequest observe(RequestObserver observer, ClientRequest request) {
        try {
            return guard.isDisabled() ? request : observer.observe(request);
        } catch (Throwable failure) {
            var _ = guard.onRequestFailed(failure);
            return request;
        }
    }

    /// Ends registration. The node calls this after the install phase.
    public Handlers freeze() {
        all.frozen = true;
        return new Handlers(
                Collections.unmodifiableMap(all.forClients),
                Collections.unmodifiableMap(all.forNodes),
                new ProtocolExtensions(all.clientExtensions),
                new ProtocolExtensions(all.nodeExtensions),
                all.batchChecks,
                all.observer);
    }
}
