package io.chronik.partitions.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.Apis.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/// ApiVersions (18): what this node serves, and the features that clients read before they choose a protocol.
/// group.version=1 goes with the consumer group API (KIP-848), transaction.version=2 with transactions (KIP-890).
public final class ApiVersionsHandler implements ApiHandler {
    /// The cluster id and node id that a client may verify (KIP-1242), the epoch of the finalized features (the
    /// metadata offset that they come from), and the level of each feature.
    public record Identity(
            String clusterId, int nodeId, LongSupplier featuresEpoch, ToIntFunction<String> featureLevel) {
        /// An identity with all features at their default levels.
        public Identity(String clusterId, int nodeId, LongSupplier featuresEpoch) {
            this(clusterId, nodeId, featuresEpoch, feature -> FeatureUpdates.level(ClusterImage.EMPTY, feature));
        }
    }

    /// A feature is advertised only if this API is served.
    private static final Map<String, ApiKeys> NEEDED = Map.of(
            "group.version",
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            FeatureUpdates.SHARE_GROUPS,
            ApiKeys.SHARE_FETCH,
            FeatureUpdates.STREAMS_GROUPS,
            ApiKeys.STREAMS_GROUP_HEARTBEAT,
            FeatureUpdates.TRANSACTIONS,
            ApiKeys.END_TXN);

    /// Versions `[min, max]` supported.
    private record Feature(String name, int min, int max) {}

    /// Versions before it cannot carry a minimum of 0 (KAFKA-17011).
    private static final int FIRST_VERSION_WITH_MIN_FEATURE_0 = 4;

    private final TreeMap<Short, Range> ranges = new TreeMap<>();
    private final List<Feature> features;
    private final Identity identity;

    ApiVersionsHandler(Map<ApiKeys, Range> served, Identity identity) {
        served.forEach((api, range) -> ranges.put(api.id, range));
        this.features = features(served);
        this.identity = identity;
    }

    private static List<Feature> features(Map<ApiKeys, Range> served) {
        List<Feature> features = new ArrayList<>();
        new TreeMap<>(FeatureUpdates.SUPPORTED).forEach((name, range) -> {
            ApiKeys needed = NEEDED.get(name);
            if (needed == null || served.containsKey(needed)) {
                features.add(new Feature(name, range.min(), range.max()));
            }
        });
        return features;
    }

    @Override
    public void handle(ClientRequest request) {
        ApiVersionsRequest body = (ApiVersionsRequest) request.body();
        Errors error = error(body);
        request.reply(
                error == Errors.NONE
                        ? new ApiVersionsResponse(response(body.version()))
                        : body.getErrorResponse(0, error.exception()));
    }

    private Errors error(ApiVersionsRequest request) {
        if (request.hasUnsupportedRequestVersion()) return Errors.UNSUPPORTED_VERSION;
        if (!request.isValid()) return Errors.INVALID_REQUEST;
        // A starting node serves none of what a peer that names it wants, and may not know its cluster yet.
        if (identity.clusterId().isEmpty()
                && request.data().clusterId() != null
                && request.data().nodeId() == identity.nodeId()) return Errors.BROKER_NOT_AVAILABLE;
        return misrouted(request.data()) ? Errors.REBOOTSTRAP_REQUIRED : Errors.NONE;
    }

    /// Whether the client expected another node (KIP-1242). As in Kafka, the node id is checked only together with
    /// a cluster id. Both are absent before v5.
    private boolean misrouted(ApiVersionsRequestData wanted) {
        if (wanted.clusterId() == null) return false;
        return !wanted.clusterId().equals(identity.clusterId()) || wanted.nodeId() != identity.nodeId();
    }

    private ApiVersionsResponseData response(short version) {
        ApiVersionsResponseData data = new ApiVersionsResponseData();
        ranges.forEach((key, range) -> data.apiKeys()
                .add(new ApiVersion().setApiKey(key).setMinVersion(range.min()).setMaxVersion(range.max())));
        data.setFinalizedFeaturesEpoch(identity.featuresEpoch().getAsLong());
        for (Feature feature : features) {
            if (feature.min() > 0 || version >= FIRST_VERSION_WITH_MIN_FEATURE_0)
                data.supportedFeatures()
                        .add(new SupportedFeatureKey()
                                .setName(feature.name())
                                .setMinVersion((short) feature.min())
                                .setMaxVersion((short) feature.max()));
            short level = (short) identity.featureLevel().applyAsInt(feature.name());
            data.finalizedFeatures()
                    .add(new FinalizedFeatureKey()
                            .setName(feature.name())
                            .setMinVersionLevel(level)
                            .setMaxVersionLevel(level));
        }
        return data;
    }
}
