package io.chronik.cli.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.admin.schema.migration.Conflict;
import io.chronik.admin.schema.migration.ExportFile;
import io.chronik.admin.schema.migration.ImportPlan;
import io.chronik.admin.schema.migration.Importer;
import io.chronik.admin.schema.migration.RegistrySnapshot;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import io.chronik.schemas.wire.SchemaId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationTest {
    private final MemoryRegistry sourceRegistry = new MemoryRegistry();
    private final MemoryRegistry targetRegistry = new MemoryRegistry();
    private final RegistryClient source = new RegistryClient(sourceRegistry);
    private final RegistryClient target = new RegistryClient(targetRegistry);

    @Test
    void everythingIsCopiedAndARepetitionChangesNothing() {
        fillSource();

        assertThat(importAll(false).conflicts()).isEmpty();

        assertThat(export(target)).isEqualTo(export(source));
        assertThat(importAll(false)).isEqualTo(new ImportPlan(List.of(), List.of(), List.of(), 6));
    }

    @Test
    @Tag("slow")
    void anImportThatIsInterruptedAtAnyWriteIsCompletedByTheNext() {
        fillSource();
        RegistrySnapshot wanted = RegistrySnapshot.read(source);
        for (int allowed = 0; ; allowed++) {
            MemoryRegistry registry = new MemoryRegistry();
            RegistryClient client = new RegistryClient(registry);
            AtomicInteger left = new AtomicInteger(allowed);
            RegistryClient failing = new RegistryClient(request ->
                    left.getAndDecrement() > 0 ? registry.send(request) : RegistryResponse.error(50004, "no leader"));
            RegistrySnapshot empty = RegistrySnapshot.read(client);
            try {
                var _ = Importer.apply(ImportPlan.of(wanted, empty, false), failing, empty);
                assertThat(allowed).isGreaterThan(10);
                return;
            } catch (Failure e) {
                assertThat(e).hasMessageContaining("run it again");
            }

            RegistrySnapshot partial = RegistrySnapshot.read(client);
            var _ = Importer.apply(ImportPlan.of(wanted, partial, false), client, partial);

            assertThat(export(client)).as("after %d writes", allowed).isEqualTo(export(source));
        }
    }

    @Test
    void aRepetitionPicksUpNewVersionsDeletionsAndSettings() {
        fillSource();
        importAll(false);
        source.deleteMode("locked");
        source.deleteConfig("locked");
        register(source, "locked", "Locked", "a", "b");
        source.delete("a-invoice", Optional.empty(), false);
        source.delete("z/money", Optional.empty(), false);

        assertThat(importAll(false).conflicts()).isEmpty();

        assertThat(export(target)).isEqualTo(export(source));
    }

    @Test
    void whatTheSourceLacksIsOnlySoftDeletedAndOnlyIfItWasThereOrOnRequest() {
        register(source, "s", "S", "a");
        register(source, "s", "S", "a", "b");
        importAll(false);
        source.delete("s", Optional.of("1"), true);
        register(target, "own", "Own");

        assertThat(importAll(false).notes()).singleElement().asString().contains("own version 1", "--prune");
        assertThat(target.history("s")).extracting(SchemaVersion::deleted).containsExactly(true, false);
        assertThat(target.subjects(false)).containsExactly("own", "s");

        importAll(true);
        assertThat(target.history("own")).extracting(SchemaVersion::deleted).containsExactly(true);
    }

    @Test
    void conflictsAreReportedWithTheirDependentsAndTheRestIsImported() {
        fillSource();
        register(target, "z/money", "Money", "other");
        register(target, "own", "Own");
        register(target, "own", "Own", "a");
        List<SchemaVersion> before = target.history("z/money");

        assertThat(importAll(false).conflicts())
                .containsExactly(
                        new Conflict("a-invoice", "version 1 has id 2, which belongs to own version 1 here"),
                        new Conflict("orders", "version 1 has id 3, which belongs to own version 2 here"),
                        new Conflict("z/money", "version 1 is a different schema here"));

        assertThat(target.history("z/money")).isEqualTo(before);
        assertThat(target.subjects(true)).containsExactly(":.eu:東京", "locked", "own", "z/money");
    }

    @Test
    void aVersionThatBothRegistriesHaveNumberedKeepsBothItsIds() {
        // Given a standby that has missed a version, and has skipped ids since
        register(source, "orders", "Order");
        assertThat(importAll(false).conflicts()).isEmpty();
        register(source, "orders", "Order", "a");
        target.reserveIds("", 1_000);
        register(target, "orders", "Order", "a");

        // When
        assertThat(importAll(false).conflicts()).extracting(Conflict::subject).containsExactly("orders");

        // Then
        assertThat(target.history("orders"))
                .extracting(SchemaVersion::id, SchemaVersion::deleted)
                .containsExactly(tuple(1, false), tuple(1_001, false), tuple(2, true));
        assertThat(target.schema(new SchemaId.Id(2), "orders")).isEqualTo(source.schema(new SchemaId.Id(2), "orders"));
        assertThat(importAll(false).changes()).isEmpty();
        register(target, "orders", "Order", "a");
        assertThat(target.history("orders")).hasSize(3);
    }

    @Test
    void aSchemaIsNotImportedIfItsReferenceWouldMeanAnotherSchema() {
        fillSource();
        register(target, "z/money", "Money", "other");

        assertThat(importAll(false).conflicts())
                .contains(new Conflict("a-invoice", "version 1 refers to z/money, which has a conflict"));
        assertThat(target.history("a-invoice")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ":.eu:"})
    void anIdThatTheSourceHasDeletedIsNotAssignedAgain(String context) {
        register(source, context + "kept", "Kept");
        register(source, context + "gone", "Gone");
        source.delete(context + "gone", Optional.empty(), true);

        assertThat(importAll(false).conflicts()).isEmpty();

        assertThat(importAll(false).changes()).isEmpty();
        assertThat(register(target, context + "new", "New").id()).isEqualTo(3);
    }

    @Test
    void theIdsOfASkippedSubjectAreReservedEvenIfTheSourceHasNoMaxId() {
        register(source, "s", "S", "a");
        register(source, "s", "S", "a", "b");
        register(target, "s", "Other");
        RegistrySnapshot wanted = RegistrySnapshot.read(
                new RegistryClient(request -> request.path().contains("ids")
                        ? RegistryResponse.error(404, "Not found")
                        : sourceRegistry.send(request)));

        assertThat(apply(wanted, false).conflicts())
                .extracting(Conflict::subject)
                .containsExactly("s");

        assertThat(register(target, "new", "New").id()).isEqualTo(3);
    }

    @Test
    void theTargetAcceptsSchemasAlthoughTheSourceIsFrozen() {
        fillSource();
        source.setMode("", "READONLY", false);

        assertThat(importAll(false).notes()).containsExactly("the source's global mode, READONLY, is not copied");

        assertThat(register(target, "orders", "Order", "a", "b", "c"))
                .extracting(SchemaVersion::version, SchemaVersion::id)
                .containsExactly(3, 6);
    }

    @Test
    void aRejectedSchemaAndAnUnsupportedSettingDoNotStopTheImport() {
        register(source, "good", "Good");
        List<SchemaVersion> versions = new ArrayList<>(source.history("good"));
        versions.add(new SchemaVersion(
                "bad", 1, 9, Optional.empty(), false, SchemaDefinition.of(SchemaType.AVRO, "{", List.of())));
        Map<String, String> configs = Map.of("", "{\"compatibilityLevel\":\"FULL\",\"validateFields\":true}");

        ImportPlan result = apply(new RegistrySnapshot(versions, configs, Map.of(), Map.of()), false);

        assertThat(result.conflicts()).extracting(Conflict::subject).containsExactly("bad");
        assertThat(result.notes()).singleElement().asString().contains("validateFields");
        assertThat(target.subjects(true)).containsExactly("good");
        assertThat(target.mode("bad", false)).isEmpty();
        assertThat(target.compatibility("", false)).contains("FULL");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRegistryThatShortensPagesOrIgnoresPagingIsReadCompletely(boolean ignoresPaging) {
        fillSource();
        RegistryClient other = new RegistryClient(request -> {
            Map<String, List<String>> query = new HashMap<>(request.query());
            query.replace("limit", List.of("1"));
            if (ignoresPaging) query.keySet().removeAll(List.of("offset", "limit"));
            return sourceRegistry.send(new RegistryRequest(request.method(), request.path(), query, request.body()));
        });

        assertThat(export(other)).isEqualTo(export(source));
    }

    @Test
    void aTruncatedForeignOrNewerFileIsRejected() {
        fillSource();
        String text = export(source);

        for (int length = 0; length < text.length(); length += 7) {
            String truncated = text.substring(0, length);
            assertThatThrownBy(() -> ExportFile.parse(truncated)).isInstanceOf(Failure.class);
        }
        assertThatThrownBy(() -> ExportFile.parse("{\"type\":\"record\"}")).hasMessageContaining("not a file from");
        assertThatThrownBy(() -> ExportFile.parse(text.replaceFirst("\"version\":1", "\"version\":2")))
                .hasMessageContaining("format version 2");
    }

    /// The referenced subject sorts after the one that refers to it.
    private void fillSource() {
        register(source, "z/money", "Money", "cents");
        source.register(
                "a-invoice",
                new SchemaDefinition(
                        SchemaType.AVRO,
                        "{\"type\":\"record\",\"name\":\"Invoice\",\"fields\":[{\"name\":\"sum\",\"type\":\"Money\"}]}",
                        List.of(new SchemaReference("Money", "z/money", 1)),
                        Optional.of("{\"properties\":{\"owner\":\"billing\"}}"),
                        Optional.empty()),
                false);
        register(source, "orders", "Order", "a");
        register(source, "orders", "Order", "a", "b");
        source.delete("orders", Optional.of("1"), false);
        register(source, "locked", "Locked", "a");
        source.updateConfig("locked", "{\"compatibility\":\"FULL\",\"normalize\":true}");
        source.setMode("locked", "READONLY", false);
        register(source, ":.eu:東京", "Tokyo");
        source.setCompatibility(":.eu:", "NONE");
        source.setCompatibility("", "BACKWARD_TRANSITIVE");
    }

    private static SchemaVersion register(RegistryClient client, String subject, String name, String... fields) {
        String text = Json.line(new TreeMap<>(Map.of(
                "type",
                "record",
                "name",
                name,
                "fields",
                Stream.of(fields)
                        .map(field -> Map.of("name", field, "type", "int", "default", 0))
                        .toList())));
        return client.register(subject, SchemaDefinition.of(SchemaType.AVRO, text, List.of()), false);
    }

    private ImportPlan importAll(boolean prune) {
        return apply(ExportFile.parse(export(source)), prune);
    }

    private ImportPlan apply(RegistrySnapshot wanted, boolean prune) {
        RegistrySnapshot before = RegistrySnapshot.read(target);
        return Importer.apply(ImportPlan.of(wanted, before, prune), target, before);
    }

    private static String export(RegistryClient client) {
        return ExportFile.lines(RegistrySnapshot.read(client)).collect(Collectors.joining("\n"));
    }
}
