package io.chronik.partitions.api;

import io.chronik.api.request.ApiHandler;
import java.util.Map;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// Requests that Kafka's protocol has no API for. Each travels as a tagged field of DescribeCluster, so ApiVersions
/// stays as Kafka's, and a broker that does not know the tag responds without it (`docs/design/features.md`).
///
/// @param byTag the handlers, by the tag of their field
public record ProtocolExtensions(Map<Integer, ApiHandler> byTag) {
    public ProtocolExtensions {
        byTag = Map.copyOf(byTag);
    }

    /// Passes a request without a known tag to `describeCluster`.
    public ApiHandler orElse(ApiHandler describeCluster) {
        return request -> {
            for (RawTaggedField field : request.body().data().unknownTaggedFields()) {
                ApiHandler extension = byTag.get(field.tag());
                if (extension != null) {
                    extension.handle(request);
                    return;
                }
            }
            describeCluster.handle(request);
        };
    }
}
