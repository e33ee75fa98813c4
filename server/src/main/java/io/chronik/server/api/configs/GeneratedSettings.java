package io.chronik.server.api.configs;

import java.util.Collection;
import java.util.Map;

/// Settings that nobody sets, because the node makes them itself. May block.
@FunctionalInterface
public interface GeneratedSettings {
    /// Makes nothing.
    GeneratedSettings NONE = _ -> Map.of();

    /// By name. `wanted` are those that a client asks for by name: what costs something is made only then.
    Map<String, String> get(Collection<String> wanted);
}
