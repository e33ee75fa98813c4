package io.chronik.registry.api;

import java.util.Map;

/// A request's route, and what its path says.
///
/// @param context from the prefix `/contexts/{context}`, or else the default one
/// @param variables the values of the variables in the route's pattern
public record RegistryCall(RegistryRoute route, String context, Map<String, String> variables) {
    public RegistryCall {
        variables = Map.copyOf(variables);
    }
}
