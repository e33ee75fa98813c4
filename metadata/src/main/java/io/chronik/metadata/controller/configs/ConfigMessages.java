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

/// The two requests that alter settings, AlterConfigs (KIP-133) and IncrementalAlterConfigs (KIP-339), seen as one.
public interface ConfigMessages<Q extends ApiMessage, A extends ApiMessage> {
    /// What is wanted of one resource. `replaceAll`: what `changes` do not name goes back to its default.
    record ResourceChanges(byte type, String name, List<ConfigChange> changes, boolean replaceAll) {
        public ResourceChanges {
            changes = List.copyOf(changes);
        }

        /// Of type UNKNOWN when there is none such.
        public ConfigResource resource() {
            return new ConfigResource(ConfigResource.Type.forId(type), name);
        }
    }

    List<ResourceChanges> changes(Q request);

    boolean validateOnly(Q request);

    /// `request` with its resources at `places` only.
    Q only(Q request, BitSet places);

    /// An answer to which [#add] adds.
    A newResponse();

    void add(A answer, ResourceChanges wanted, ApiError error);

    /// Those that a request names more than once, of which each is refused.
    static Set<ConfigResource> repeated(List<ResourceChanges> wanted) {
        Set<ConfigResource> seen = new HashSet<>();
        return wanted.stream()
                .map(ResourceChanges::resource)
                .filter(resource -> !seen.add(resource))
                .collect(Collectors.toSet());
    }
}
