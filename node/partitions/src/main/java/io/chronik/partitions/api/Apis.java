package io.chronik.partitions.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.net.ClientRequest;
import io.chronik.net.RequestHandler;
import io.chronik.quorum.controller.ControllerRequests;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiKeys;

/// The dispatch table of a listener: one handler per API, at all stable versions of kafka-clients. An API that is
/// not registered is not advertised, and a request for it closes the connection. Immutable.
///
/// This class, not the library, decides which APIs belong to which kind of listener. The APIs between nodes are
/// served only on the internal listener. The node's own internal clients (`docs/design/features.md`) get the
/// client APIs there.
public final class Apis implements RequestHandler {
    /// Versions `[min, max]` as advertised.
    public record Range(short min, short max) {}

    private final Map<ApiKeys, ApiHandler> handlers;
    private final Map<ApiKeys, Range> ranges;
    private final RequestInterceptor interceptor;

    private Apis(Map<ApiKeys, ApiHandler> handlers, RequestInterceptor interceptor) {
        this.interceptor = interceptor;
        this.handlers = new EnumMap<>(handlers);
        this.ranges = new EnumMap<>(ApiKeys.class);
        for (ApiKeys api : handlers.keySet()) ranges.put(api, stableRange(api));
    }

    /// The APIs between nodes. Client listeners neither serve nor advertise them.
    private static final Set<ApiKeys> NODES_ONLY = EnumSet.of(
            ApiKeys.VOTE,
            ApiKeys.BEGIN_QUORUM_EPOCH,
            ApiKeys.END_QUORUM_EPOCH,
            ApiKeys.FETCH_SNAPSHOT,
            ApiKeys.UPDATE_RAFT_VOTER,
            ApiKeys.BROKER_REGISTRATION,
            ApiKeys.BROKER_HEARTBEAT,
            ApiKeys.CONTROLLER_REGISTRATION,
            ApiKeys.ENVELOPE);

    /// The client APIs that the internal listener serves too, because nodes send or forward them.
    private static final Set<ApiKeys> NODES_TOO = EnumSet.of(
            ApiKeys.FETCH,
            ApiKeys.LIST_OFFSETS,
            ApiKeys.OFFSET_FOR_LEADER_EPOCH,
            ApiKeys.DESCRIBE_CLUSTER,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.WRITE_TXN_MARKERS,
            ApiKeys.INITIALIZE_SHARE_GROUP_STATE,
            ApiKeys.READ_SHARE_GROUP_STATE,
            ApiKeys.WRITE_SHARE_GROUP_STATE,
            ApiKeys.DELETE_SHARE_GROUP_STATE,
            ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY);

    static {
        ControllerRequests.OF_NODES.forEach(what -> NODES_ONLY.add(what.api()));
        ControllerRequests.OF_CLIENTS.forEach(what -> NODES_TOO.add(what.api()));
    }

    /// Collects handlers. [#build] adds ApiVersions, which advertises the registered APIs.
    public static final class Builder {
        private final Map<ApiKeys, ApiHandler> handlers = new EnumMap<>(ApiKeys.class);
        private final RequestInterceptor interceptor;
        private boolean forNodes;

        /// Every request passes through `interceptor` before it reaches its handler.
        public Builder(RequestInterceptor interceptor) {
            this.interceptor = interceptor;
        }

        /// Builds the table of the internal listener instead of a client listener. Call it before [#add].
        public Builder forNodes() {
            forNodes = true;
            return this;
        }

        public Builder add(ApiKeys api, ApiHandler handler) {
            if (!api.hasValidVersion()) throw new IllegalArgumentException(api + " was removed from Kafka");
            if (forNodes ? !NODES_ONLY.contains(api) && !NODES_TOO.contains(api) : NODES_ONLY.contains(api))
                throw new IllegalArgumentException(api + " does not belong to this kind of listener");
            interceptor.check(api);
            if (handlers.put(api, handler) != null) throw new IllegalArgumentException(api + " registered twice");
            return this;
        }

        /// The APIs for the time before the node has joined a cluster. It already advertises every API of the internal
        /// listener, because peers send ApiVersions only once per connection. A request without a handler
        /// closes the connection.
        public Apis buildStarting(ApiVersionsHandler.Identity identity) {
            ApiHandler tooEarly = request -> request.close("this node is starting");
            for (ApiKeys api : NODES_ONLY) handlers.putIfAbsent(api, tooEarly);
            for (ApiKeys api : NODES_TOO) handlers.putIfAbsent(api, tooEarly);
            return build(identity);
        }

        public Apis build(ApiVersionsHandler.Identity identity) {
            Map<ApiKeys, ApiHandler> all = new EnumMap<>(handlers);
            all.put(ApiKeys.API_VERSIONS, _ -> {}); // Advertised too; replaced before anyone sees it.
            Apis apis = new Apis(all, interceptor);
            apis.handlers.put(ApiKeys.API_VERSIONS, new ApiVersionsHandler(apis.ranges(), identity));
            return apis;
        }
    }

    /// Produce is advertised from v0 although v0-v2 are rejected: old librdkafka derives a broker's compression
    /// codecs from that (KAFKA-18659).
    private static Range stableRange(ApiKeys api) {
        short min = api == ApiKeys.PRODUCE ? ApiKeys.PRODUCE_API_VERSIONS_RESPONSE_MIN_VERSION : api.oldestVersion();
        return new Range(min, api.latestVersion(false));
    }

    /// The advertised APIs and their versions.
    public Map<ApiKeys, Range> ranges() {
        return Map.copyOf(ranges);
    }

    @Override
    public boolean serves(ApiKeys api, short version) {
        return handlers.containsKey(api) && api.isVersionEnabled(version, false);
    }

    @Override
    public void handle(ClientRequest request) {
        ApiHandler handler = handlers.get(request.header().apiKey());
        if (handler == null) throw new UnsupportedVersionException("not served");
        interceptor.intercept(request, handler);
    }
}
