package io.chronik.registry.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.registry.state.CompatibilityLevel;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.formats.SchemaParser;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a transcript cannot show: large requests, records, caches, and properties of all routes.
class RegistryApiTest {
    private static final String STRING = "\"string\"";

    private final InMemoryRegistry registry = new InMemoryRegistry();

    @Test
    void everyRouteThatNamesASubjectOrTheRegistryNeedsAPermission() {
        registry.allowOnly(Set.of());
        for (RegistryRoute route : Routes.all()) {
            boolean isChecked =
                    route.scope() == RegistryRoute.Scope.SUBJECT || route.scope() == RegistryRoute.Scope.GLOBAL;
            int status = registry.send(route.method(), route.pattern().replaceAll("\\{\\w+}", "1"), "{}")
                    .status();
            assertThat(status == 403).as("%s is denied", route).isEqualTo(isChecked);
        }
    }

    @Test
    void everyRouteIsFoundByItsPatternAndDescribesItsParameters() {
        for (RegistryRoute route : Routes.all()) {
            RegistryRequest request = RegistryRequest.of(
                    route.method(), route.pattern().substring(1).split("/"));
            assertThat(Routes.match(request).map(RegistryCall::route)).contains(route);
            assertThat(route.parameters())
                    .allSatisfy(parameter -> assertThat(parameter.description()).isNotBlank());
        }
    }

    @Test
    void aWriteThatChangesNothingHasNoRecords() {
        // Given
        List<List<String>> writes = List.of(
                List.of(
                        "POST",
                        "/subjects/a/versions",
                        InMemoryRegistry.body(STRING).toString()),
                List.of("PUT", "/config/a", "{\"compatibility\":\"NONE\"}"),
                List.of("PUT", "/mode/b", "{\"mode\":\"IMPORT\"}"),
                List.of(
                        "POST",
                        "/subjects/b/versions",
                        InMemoryRegistry.body("\"int\"").put("id", 9).toString()));
        writes.forEach(write -> registry.send(write.get(0), write.get(1), write.get(2)));

        // When
        List<RegistryDecision> repeated = writes.stream()
                .map(write -> registry.decide(write.get(0), write.get(1), write.get(2)))
                .toList();

        // Then
        assertThat(repeated)
                .allMatch(decision ->
                        decision.response().isOk() && decision.records().isEmpty());
    }

    @Test
    void decidingAWriteAgainParsesNothing() {
        // Given
        List<SchemaSource> parsed = new ArrayList<>();
        InMemoryRegistry counting = new InMemoryRegistry(
                (source, strictness) -> {
                    parsed.add(source);
                    return SchemaParser.parse(source, strictness);
                },
                CompatibilityLevel.BACKWARD);
        counting.register("a", InMemoryRegistry.body("\"int\""));
        counting.decide(
                "POST",
                "/subjects/a/versions",
                InMemoryRegistry.body("\"long\"").toString());
        counting.register("b", InMemoryRegistry.body(STRING));
        parsed.clear();

        // When
        RegistryResponse response = counting.register("a", InMemoryRegistry.body("\"long\""));

        // Then
        assertThat(InMemoryRegistry.json(response).path("id").asInt()).isEqualTo(3);
        assertThat(parsed).isEmpty();
    }

    @Test
    void theDefaultLevelAppliesUntilOneIsSet() {
        InMemoryRegistry lax = new InMemoryRegistry(SchemaParser::parse, CompatibilityLevel.NONE);
        lax.register("a", InMemoryRegistry.body(STRING));

        assertThat(lax.send("GET", "/config", "").body()).isEqualTo("{\"compatibilityLevel\":\"NONE\"}");
        assertThat(lax.register("a", InMemoryRegistry.body("\"int\"")).status()).isEqualTo(200);
    }

    @Test
    void requestsPastALimitAreRejectedWithTheLimit() {
        String hugeSchema = " ".repeat(SchemaLimits.MAX_SCHEMA_BYTES) + STRING;
        ObjectNode hugeMetadata = InMemoryRegistry.body(STRING);
        hugeMetadata
                .putObject("metadata")
                .putObject("properties")
                .put("a", "x".repeat(RegistryLimits.MAX_CONTRACT_BYTES));

        assertRejected(registry.register("a", InMemoryRegistry.body(hugeSchema)), 42209, "limit is 1048576");
        assertRejected(registry.register("a", hugeMetadata), 42209, "limit is 131072");
        assertRejected(registry.register("é".repeat(513), InMemoryRegistry.body(STRING)), 42208, "limit is 1024");
        assertRejected(post(" ".repeat(RegistryLimits.MAX_BODY_CHARS + 1)), 42209, "limit is 4194304");
        assertRejected(post("[".repeat(10_000)), 400, "nested too deeply");
        assertRejected(post("{\"a\":[" + "[],".repeat(60_000) + "[]]}"), 400, "100000 JSON tokens");
    }

    @Test
    void aChainOfReferencesIsLimited() {
        // Given
        registry.register("s0", link(0));
        for (int i = 1; i <= SchemaLimits.MAX_DEPTH; i++) registry.register("s" + i, link(i));

        // When
        RegistryResponse response = registry.register("last", link(SchemaLimits.MAX_DEPTH + 1));

        // Then
        assertRejected(response, 42201, "a chain of 100 references");
    }

    @Test
    @Tag("slow")
    void aListThatRepeatsALargeSchemaMustBeReadInPages() {
        // Given
        ObjectNode large = InMemoryRegistry.body(
                "{\"type\":\"record\",\"name\":\"R\",\"doc\":\"" + "x".repeat(1_000_000) + "\",\"fields\":[]}");
        for (int i = 0; i < 17; i++) registry.register("s" + i, large);

        // When
        RegistryResponse all = registry.send("GET", "/schemas", "");

        // Then
        assertRejected(all, 422, "offset and limit");
        assertThat(registry.send("GET", "/schemas?limit=2", "").status()).isEqualTo(200);
        assertThat(registry.state().estimatedBytes()).isBetween(1_000_000L, 1_100_000L);
    }

    private RegistryResponse post(String body) {
        return registry.send("POST", "/subjects/a/versions", body);
    }

    /// A schema that refers to the one before it.
    private static ObjectNode link(int index) {
        ObjectNode body = InMemoryRegistry.body("{\"type\":\"fixed\",\"name\":\"F" + index + "\",\"size\":1}");
        if (index > 0) {
            body.putArray("references")
                    .addObject()
                    .put("name", "F" + (index - 1))
                    .put("subject", "s" + (index - 1))
                    .put("version", 1);
        }
        return body;
    }

    private static void assertRejected(RegistryResponse response, int errorCode, String message) {
        assertThat(response.body()).contains("\"error_code\":" + errorCode + ",", message);
    }
}
