package io.chronik.registry.api;

import io.chronik.registry.state.SubjectName;
import java.util.Map;
import java.util.Optional;

/// A request's route, and what its path says.
///
/// @param context from the prefix `/contexts/{context}`, or else the default one
/// @param variables the values of the variables in the route's pattern
public record RegistryCall(Route route, String context, Map<String, String> variables) {
    public RegistryCall {
        variables = Map.copyOf(variables);
    }

    /// The subject in the path, with its context.
    public Optional<String> subject() {
        return Optional.ofNullable(variables.get("subject"))
                .map(subject -> SubjectName.parse(subject, context).qualified());
    }
}
