package io.chronik.metadata.controller.configs;

import io.chronik.metadata.config.ConfigChange;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.ApiError;

/// A common view of AlterConfigs (KIP-133) and IncrementalAlterConfigs (KIP-339).
public interface ConfigMessages<Q extends ApiMessage, A extends ApiMessage> {
    /// The requested changes to one resource. With `replaceAll`, configs that are not in `changes` revert to their
    /// defaults.
    record ResourceChanges(byte type, String name, List<ConfigChange> changes, boolean replaceAll) {
        public ResourceChanges {
            changes = List.copyOf(changes);
        }

        /// The resource, whose type is UNKNOWN if the wire type is invalid.
        public ConfigResource resource() {
            return new ConfigResource(ConfigResource.Type.forId(type), name);
        }
    }

    List<ResourceChanges> changes(Q request);

    boolean validateOnly(Q request);

    /// A copy of `request` with only the resources at the positions in `places`.
    Q only(Q request, BitSet places);

    /// An empty response for [#add] to fill.
    A newResponse();

    void add(A answer, ResourceChanges wanted, ApiError error);

    /// The resources that a request names more than once. Each occurrence is rejected.
    static Set<ConfigResource> repeated(List<ResourceChanges> wanted) {
        Set<ConfigResource> seen = new HashSet<>();
        return wanted.stream()
                .map(ResourceChanges::resource)
                .filter(resource -> !seen.add(resource))
                .collect(Collectors.toSet());
    }
}
