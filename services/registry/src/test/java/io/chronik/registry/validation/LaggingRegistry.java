package io.chronik.registry.validation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.chronik.registry.api.CachingSchemaParser;
import io.chronik.registry.api.Identity;
import io.chronik.registry.api.Permissions;
import io.chronik.registry.api.RegistryApi;
import io.chronik.registry.api.RegistryDecision;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.store.RegistryView;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.formats.SchemaParser;
import io.chronik.schemas.protocol.RegistryRequest;
import java.util.concurrent.CompletableFuture;

/// The real registry API in memory, seen from a node that learns of changes only when it catches up.
final class LaggingRegistry implements RegistryView {
    private final CachingSchemaParser parsed = new CachingSchemaParser(SchemaParser::parse);
    private final RegistryApi api = new RegistryApi(parsed, new Identity("cluster", "1"));
    private volatile RegistryState leader = RegistryState.EMPTY;
    private volatile RegistryState local = RegistryState.EMPTY;
    private volatile CompletableFuture<?> reachable = CompletableFuture.completedFuture(true);

    int register(String subject, SchemaType type, String schema) {
        String body = JsonNodeFactory.instance
                .objectNode()
                .put("schemaType", type.name())
                .put("schema", schema)
                .toString();
        String response =
                call(RegistryRequest.of("POST", "subjects", subject, "versions").withBody(body));
        return Integer.parseInt(response.replaceAll("(?s).*?\"id\":(\\d+).*", "$1"));
    }

    String call(RegistryRequest request) {
        RegistryDecision decision = api.handle(request, leader, Permissions.ALL, 0);
        assertThat(decision.response().isOk()).as(decision.response().body()).isTrue();
        leader = leader.apply(decision.records());
        return decision.response().body();
    }

    /// From now on, catching up ends as `outcome` does.
    void reachLeaderAfter(CompletableFuture<?> outcome) {
        reachable = outcome;
    }

    @Override
    public RegistryState state() {
        return local;
    }

    @Override
    public CompletableFuture<RegistryState> catchUp() {
        return reachable.thenApply(_ -> {
            local = leader;
            return local;
        });
    }

    @Override
    public CachingSchemaParser parsedSchemas() {
        return parsed;
    }
}
