package io.chronik.cli.schema;

import io.chronik.admin.schema.RegistryTransport;
import io.chronik.registry.api.CachingSchemaParser;
import io.chronik.registry.api.Identity;
import io.chronik.registry.api.Permissions;
import io.chronik.registry.api.RegistryApi;
import io.chronik.registry.api.RegistryDecision;
import io.chronik.registry.state.RegistryState;
import io.chronik.schemas.formats.SchemaParser;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;

/// The real registry's decisions, without a topic.
final class MemoryRegistry implements RegistryTransport {
    private final RegistryApi api =
            new RegistryApi(new CachingSchemaParser(SchemaParser::parse), new Identity("test", "1"));
    private RegistryState state = RegistryState.EMPTY;

    @Override
    public RegistryResponse send(RegistryRequest request) {
        RegistryDecision decision = api.handle(request, state, Permissions.ALL, 0);
        state = state.apply(decision.records());
        return decision.response();
    }
}
