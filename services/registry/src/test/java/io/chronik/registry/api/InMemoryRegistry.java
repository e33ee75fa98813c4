package io.chronik.registry.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.registry.state.CompatibilityLevel;
import io.chronik.registry.state.IdLosses;
import io.chronik.registry.state.LogRecord;
import io.chronik.registry.state.RegistryState;
import io.chronik.schemas.formats.SchemaParser;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The API with a state and a log, as a leader would run them.
final class InMemoryRegistry {
    private static final long NOW_MS = 1000;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final RegistryApi api;
    private final List<LogRecord> log = new ArrayList<>();
    private RegistryState state = RegistryState.EMPTY;
    private Permissions permissions = Permissions.ALL;
    IdLosses losses = IdLosses.NONE;

    InMemoryRegistry() {
        this(SchemaParser::parse, CompatibilityLevel.BACKWARD);
    }

    InMemoryRegistry(SchemaParsing parser, CompatibilityLevel defaultLevel) {
        api = new RegistryApi(new CachingSchemaParser(parser), new Identity("cluster-1", "1.2.3"), defaultLevel);
    }

    /// @param target a path with its query, percent-encoded where it has to be
    RegistryResponse send(String method, String target, String body) {
        RegistryDecision decision = decide(method, target, body);
        log.addAll(decision.records());
        state = state.apply(decision.records());
        return decision.response();
    }

    /// Leaves the state as it is.
    RegistryDecision decide(String method, String target, String body) {
        RegistryRequest request = request(method, target).withBody(body);
        RegistryDecision decision = api.handle(request, state, losses, permissions, NOW_MS);
        if (!decision.records().isEmpty()) {
            assertThat(decision.response().isOk()).isTrue();
            assertThat(Routes.match(request).orElseThrow().route().writes()).isTrue();
        }
        return decision;
    }

    RegistryResponse register(String subject, ObjectNode body) {
        return send("POST", "/subjects/" + subject + "/versions", body.toString());
    }

    /// Grants only permissions such as `READ orders`, and none on the whole registry.
    void allowOnly(Set<String> grants) {
        permissions = new Permissions() {
            @Override
            public boolean allows(Access access, String subject) {
                return grants.contains(access + " " + subject);
            }

            @Override
            public boolean allowsGlobally(Access access) {
                return false;
            }
        };
    }

    RegistryState state() {
        return state;
    }

    List<LogRecord> log() {
        return List.copyOf(log);
    }

    static ObjectNode body(String schema) {
        return JSON.createObjectNode().put("schema", schema);
    }

    static JsonNode json(RegistryResponse response) {
        try {
            return JSON.readTree(response.body());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static RegistryRequest request(String method, String target) {
        String[] parts = target.split("\\?", 2);
        List<String> path = Stream.of(parts[0].split("/", -1))
                .skip(1)
                .map(InMemoryRegistry::decode)
                .toList();
        RegistryRequest request = new RegistryRequest(method, path, Map.of(), "");
        for (String parameter : parts.length > 1 ? parts[1].split("&", -1) : new String[0]) {
            String[] pair = parameter.split("=", 2);
            request = request.withParameter(pair[0], decode(pair[1]));
        }
        return request;
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, UTF_8);
    }
}
