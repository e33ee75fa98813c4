package io.chronik.registry.service;

import io.chronik.registry.api.RegistryCall;
import io.chronik.registry.api.Route;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.SubjectName;
import io.chronik.schemas.protocol.RegistryRequest;

/// Decides which reads a node may serve from its copy without asking the leader.
final class CachedReads {
    private CachedReads() {}

    /// True for a schema by its GUID, or by an id that `state` has in the requested context. For a missing id the API
    /// searches other contexts, so a copy that lags could return another context's schema.
    static boolean canServe(RegistryCall call, RegistryRequest request, RegistryState state) {
        if (call.route() == Route.SCHEMA_BY_GUID) {
            return true;
        }
        if ((call.route() != Route.SCHEMA_BY_ID && call.route() != Route.TEXT_BY_ID)
                || request.parameter("fetchMaxId")
                        .filter("true"::equalsIgnoreCase)
                        .isPresent()) {
            return false;
        }
        String context = SubjectName.parse(request.parameter("subject").orElse(""), call.context())
                .context();
        try {
            return state.schema(context, Integer.parseInt(call.variables().getOrDefault("id", ""))) != null;
        } catch (NumberFormatException invalid) {
            return false;
        }
    }
}
