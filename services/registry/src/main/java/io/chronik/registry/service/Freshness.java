package io.chronik.registry.service;

import io.chronik.registry.api.RegistryCall;
import io.chronik.registry.api.RegistryRoute;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.SubjectName;
import io.chronik.schemas.protocol.RegistryRequest;

/// How current a node's copy must be to serve a read.
enum Freshness {
    /// The copy has the requested schema, and an id never changes its schema.
    AS_IT_IS,
    /// The copy has the id, but not under the subject that the request names. Each context has its own ids, so a
    /// change that the copy lacks could show that another context is meant.
    CURRENT_IF_POSSIBLE,
    /// The read must see every acknowledged change.
    CURRENT;

    static Freshness neededBy(RegistryCall call, RegistryRequest request, RegistryState copy) {
        if (call.route() == RegistryRoute.SCHEMA_BY_GUID) {
            return AS_IT_IS;
        }
        boolean isById = call.route() == RegistryRoute.SCHEMA_BY_ID || call.route() == RegistryRoute.TEXT_BY_ID;
        String id = call.variables().getOrDefault("id", "");
        if (!isById
                || !id.matches("[0-9]{1,9}")
                || request.parameter("fetchMaxId")
                        .filter("true"::equalsIgnoreCase)
                        .isPresent()) {
            return CURRENT;
        }
        SubjectName named =
                copy.resolveAlias(SubjectName.parse(request.parameter("subject").orElse(""), call.context()));
        return ofId(Integer.parseInt(id), named, copy);
    }

    private static Freshness ofId(int id, SubjectName named, RegistryState copy) {
        boolean isInContext = copy.schema(named.context(), id) != null;
        if (copy.subject(named).hasId(id) || (named.isContext() && isInContext)) {
            return AS_IT_IS;
        }
        boolean isKnown = isInContext
                || copy.contexts()
                        .anyMatch(context -> copy.subject(new SubjectName(context, named.name()))
                                .hasId(id));
        return isKnown ? CURRENT_IF_POSSIBLE : CURRENT;
    }
}
