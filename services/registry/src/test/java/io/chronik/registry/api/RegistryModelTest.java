package io.chronik.registry.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.registry.state.CompatibilityLevel;
import io.chronik.registry.state.ContextualId;
import io.chronik.registry.state.LogRecord;
import io.chronik.registry.state.Mode;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.Schema;
import io.chronik.registry.state.StateLoader;
import io.chronik.registry.state.Subject;
import io.chronik.registry.state.SubjectName;
import io.chronik.registry.state.SubjectVersion;
import io.chronik.registry.state.Version;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.formats.SchemaParser;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Sends random requests, and checks what must hold after any sequence of them. `-Dtest.scale=N` runs more seeds.
@Tag("slow")
class RegistryModelTest {
    private static final int STEPS = 300;
    private static final List<String> SUBJECTS = List.of("a", "b", "c", ":.test:a", ":.test:b");
    private static final List<String> MODES = List.of("READWRITE", "READWRITE", "READWRITE", "IMPORT", "READONLY");

    private final InMemoryRegistry registry = new InMemoryRegistry(SchemaParser::parse, CompatibilityLevel.NONE);

    /// Every id that a response has had, with its schema's GUID.
    private final Map<ContextualId, String> issued = new HashMap<>();

    static IntStream seeds() {
        return IntStream.range(0, 10 * Integer.getInteger("test.scale", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noIdIsReusedAndEveryVersionStaysReadable(int seed) throws InvalidSchemaException {
        Random random = new Random(seed);
        for (int step = 0; step < STEPS; step++) {
            sendRandomRequest(random);
            assertEveryVersionResolves(registry.state());
        }
        assertThat(issued.size())
                .as("ids, of which some were deleted")
                .isGreaterThan(registry.state().schemaCount());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void replayGivesTheSameStateAfterAnyCompaction(int seed) {
        // Given
        Random random = new Random(seed);
        for (int step = 0; step < STEPS; step++) sendRandomRequest(random);
        List<LogRecord> log = registry.log();

        for (int round = 0; round < 10; round++) {
            // When
            int followerOffset = random.nextInt(log.size());
            RegistryState loaded = RegistryState.EMPTY.apply(compact(log, random, true));
            StateLoader loader = new StateLoader();
            loader.add(compact(log, random, true));
            RegistryState followed = RegistryState.EMPTY
                    .apply(compact(log.subList(0, followerOffset), random, true))
                    .apply(compact(log.subList(followerOffset, log.size()), random, false));

            // Then
            assertThat(loaded).isEqualTo(registry.state());
            assertThat(followed).isEqualTo(registry.state());
            assertThat(loader.build()).isEqualTo(registry.state());
            for (ContextualId id : issued.keySet())
                assertThat(loaded.lastId(id.context())).isGreaterThanOrEqualTo(id.id());
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void readsAreAnsweredPartWayThroughACompactedLog(int seed) {
        // Given
        Random random = new Random(seed);
        for (int step = 0; step < STEPS; step++) sendRandomRequest(random);
        RegistryApi api = new RegistryApi(new CachingSchemaParser(SchemaParser::parse), new Identity("cluster-1", "1"));
        List<RegistryRequest> reads = List.of(
                RegistryRequest.of("GET", "schemas").withParameter("deleted", "true"),
                RegistryRequest.of("GET", "subjects", "a", "versions", "latest").withParameter("format", "resolved"),
                RegistryRequest.of("GET", "subjects", "b", "versions", "1", "referencedby"),
                RegistryRequest.of("GET", "schemas", "ids", "2", "versions"));

        RegistryState state = RegistryState.EMPTY;
        for (LogRecord record : compact(registry.log(), random, true)) {
            // When
            state = state.apply(List.of(record));

            // Then
            for (RegistryRequest read : reads) {
                assertThat(api.handle(read, state, Permissions.ALL, 0)
                                .response()
                                .status())
                        .isIn(200, 403, 404, 422);
            }
        }
    }

    private void sendRandomRequest(Random random) {
        String subject = pick(SUBJECTS, random);
        String version = "/subjects/" + subject + "/versions/" + (1 + random.nextInt(4));
        switch (random.nextInt(12)) {
            case 0 -> registry.send("DELETE", version + "?permanent=" + random.nextBoolean(), "");
            case 1 -> registry.send("DELETE", "/subjects/" + subject, "");
            case 2 -> {
                registry.send("DELETE", "/subjects/" + subject, "");
                registry.send("DELETE", "/subjects/" + subject + "?permanent=true", "");
            }
            case 3 ->
                registry.send("PUT", "/mode/" + subject + "?force=true", "{\"mode\":\"" + pick(MODES, random) + "\"}");
            case 4 -> registry.send("PUT", "/config/" + subject, "{\"normalize\":" + random.nextBoolean() + "}");
            case 5 -> registry.send("DELETE", "/config/" + subject, "");
            default -> register(SubjectName.parse(subject), random);
        }
    }

    private void register(SubjectName subject, Random random) {
        int variant = random.nextInt(12);
        ObjectNode body = InMemoryRegistry.body("{\"type\": \"fixed\", \"name\": \"F" + variant + "\", \"size\": 1}");
        if (random.nextInt(5) == 0) {
            body.putArray("references")
                    .addObject()
                    .put("name", "R" + variant)
                    .put("subject", pick(SUBJECTS, random))
                    .put("version", 1);
        }
        if (registry.state().effectiveMode(subject) == Mode.IMPORT) {
            ContextualId id = new ContextualId(subject.context(), 1 + random.nextInt(60));
            // An import chooses its ids, and may bring one back that was deleted permanently.
            if (issued.containsKey(id) && registry.state().schema(id.context(), id.id()) == null) return;
            body.put("id", id.id()).put("version", random.nextInt(6)).put("deleted", random.nextInt(4) == 0);
        }
        RegistryState before = registry.state();
        RegistryResponse response = registry.register(subject.qualified(), body);
        if (!response.isOk()) return;

        JsonNode json = InMemoryRegistry.json(response);
        ContextualId id = new ContextualId(subject.context(), json.path("id").asInt());
        String guid = json.path("guid").asText();
        String earlier = issued.put(id, guid);
        if (earlier != null) {
            assertThat(guid).as("the schema with %s", id).isEqualTo(earlier);
            assertThat(before.schema(id.context(), id.id()))
                    .as("%s, which was issued before", id)
                    .isNotNull();
        }
        before.subject(subject)
                .version(json.path("version").asInt())
                .ifPresent(existing -> assertThat(existing.id())
                        .as("the id of a version that existed")
                        .isEqualTo(id.id()));
    }

    private static void assertEveryVersionResolves(RegistryState state) throws InvalidSchemaException {
        Set<ContextualId> used = new HashSet<>();
        for (Map.Entry<SubjectName, Subject> entry : state.subjects().toList()) {
            for (Version version : entry.getValue().versions()) {
                Schema schema = state.schemaOf(new SubjectVersion(entry.getKey(), version.number()))
                        .orElseThrow();
                assertThat(state.source(schema).dependencies().size())
                        .isGreaterThanOrEqualTo(schema.content().references().size());
                used.add(schema.key());
            }
        }
        assertThat(state.schemaCount())
                .as("schemas, which exist only while a version has them")
                .isEqualTo(used.size());
    }

    /// Drops a random part of the records that a later one replaces, and of the tombstones with nothing before them.
    private static List<LogRecord> compact(List<LogRecord> log, Random random, boolean dropTombstones) {
        Map<ByteBuffer, Integer> lastIndex = new HashMap<>();
        for (int i = 0; i < log.size(); i++)
            lastIndex.put(ByteBuffer.wrap(log.get(i).key()), i);
        double share = random.nextBoolean() ? 1 : random.nextDouble();
        Set<ByteBuffer> keptKeys = new HashSet<>();
        List<LogRecord> kept = new ArrayList<>();
        for (int i = 0; i < log.size(); i++) {
            LogRecord record = log.get(i);
            ByteBuffer key = ByteBuffer.wrap(record.key());
            boolean removable = lastIndex.getOrDefault(key, i) > i
                    || (dropTombstones && record.value() == null && !keptKeys.contains(key));
            if (removable && random.nextDouble() < share) continue;
            kept.add(record);
            keptKeys.add(key);
        }
        return kept;
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
