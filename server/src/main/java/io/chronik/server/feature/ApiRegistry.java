package io.chronik.server.feature;

import io.chronik.server.api.ApiHandler;
import io.chronik.server.api.ProtocolExtensions;
import io.chronik.server.api.RequestObserver;
import io.chronik.server.api.records.BatchCheck;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizationTable;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/// The Kafka requests that features serve. A handler can only be registered together with the permissions that its
/// request needs, and every registered API is advertised in ApiVersions.
public final class ApiRegistry {
    private final AuthorizationTable table;
    private final Map<ApiKeys, ApiHandler> forClients = new EnumMap<>(ApiKeys.class);
    private final Map<ApiKeys, ApiHandler> forNodes = new EnumMap<>(ApiKeys.class);
    private final Map<Integer, ApiHandler> clientExtensions = new HashMap<>();
    private final Map<Integer, ApiHandler> nodeExtensions = new HashMap<>();
    private BatchCheck.Source batchChecks = BatchCheck.Source.NONE;
    private RequestObserver observer = RequestObserver.NONE;
    private boolean frozen;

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
        this.table = table;
    }

    /// Serves the API that `authorization` names on the client listeners. `handler` sees only the parts of a request
    /// that the client is authorized for.
    public void add(ApiAuthorization<?, ?> authorization, ApiHandler handler) {
        ApiKeys api = authorization.api();
        if (frozen) throw new IllegalStateException(api + " must be registered during the install phase");
        if (forClients.putIfAbsent(api, handler) != null)
            throw new IllegalArgumentException(api + " is registered twice");
        table.add(authorization);
    }

    /// Like [#add], for an API that nodes also send to each other. The internal listener serves it without ACLs. It
    /// advertises its APIs before features are installed, so [Apis][io.chronik.server.api.Apis] must list this one.
    public void addInterBroker(ApiAuthorization<?, ?> authorization, ApiHandler handler) {
        add(authorization, handler);
        forNodes.put(authorization.api(), handler);
    }

    /// Serves a [protocol extension][ProtocolExtensions] on the client listeners. Every authenticated client reaches
    /// `handler`, which must authorize the request itself.
    public void addExtension(int tag, ApiHandler handler) {
        register(clientExtensions, tag, handler);
    }

    /// Serves a [protocol extension][ProtocolExtensions] to other nodes only.
    public void addInterBrokerExtension(int tag, ApiHandler handler) {
        register(nodeExtensions, tag, handler);
    }

    private void register(Map<Integer, ApiHandler> extensions, int tag, ApiHandler handler) {
        if (frozen) throw new IllegalStateException("tag " + tag + " must be registered during the install phase");
        if (extensions.putIfAbsent(tag, handler) != null)
            throw new IllegalArgumentException("tag " + tag + " is registered twice");
    }

    /// Checks produced batches before they are appended. Only one feature can do so.
    public void checkBatchesWith(BatchCheck.Source checks) {
        if (frozen) throw new IllegalStateException("batch checks must be registered during the install phase");
        if (!batchChecks.equals(BatchCheck.Source.NONE))
            throw new IllegalArgumentException("batch checks are registered twice");
        batchChecks = checks;
    }

    /// Watches all requests on the client listeners. Only one feature can do so.
    public void observeWith(RequestObserver added) {
        if (frozen) throw new IllegalStateException("an observer must be registered during the install phase");
        if (!observer.equals(RequestObserver.NONE)) throw new IllegalArgumentException("two observers are registered");
        observer = added;
    }

    /// Ends registration. The node calls this after the install phase.
    public Handlers freeze() {
        frozen = true;
        return new Handlers(
                Collections.unmodifiableMap(forClients),
                Collections.unmodifiableMap(forNodes),
                new ProtocolExtensions(clientExtensions),
                new ProtocolExtensions(nodeExtensions),
                batchChecks,
                observer);
    }
}
