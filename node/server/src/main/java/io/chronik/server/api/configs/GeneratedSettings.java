package io.chronik.server.api.configs;

import java.util.Collection;
import java.util.Map;

/// Read-only settings whose values the node generates, such as its certificate signing request. May block.
@FunctionalInterface
public interface GeneratedSettings {
    /// Generates nothing.
    GeneratedSettings NONE = _ -> Map.of();

    /// The values by name. `wanted` are the names that the client listed; an expensive value is generated only if
    /// it is among them.
    Map<String, String> get(Collection<String> wanted);
}
