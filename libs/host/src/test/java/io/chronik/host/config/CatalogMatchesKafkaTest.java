package io.chronik.host.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Compares Chronik's own tables of settings with Kafka's `ConfigDef`s, so that an upgrade of Kafka's libraries that
/// changes a name, type or default fails here.
class CatalogMatchesKafkaTest {
    private static final Map<ConfigResource.Type, ConfigDef> KAFKA = Map.of(
            ConfigResource.Type.BROKER, AbstractKafkaConfig.CONFIG_DEF,
            ConfigResource.Type.TOPIC, LogConfig.configDefCopy(),
            ConfigResource.Type.GROUP, GroupConfig.CONFIG_DEF);

    /// Node settings that have Kafka's default value, but behave differently while they are not set.
    private static final Set<String> DIFFERENT_WHEN_UNSET = Set.of(
            "advertised.listeners",
            "default.replication.factor",
            "min.insync.replicas",
            "queued.max.request.bytes",
            "replica.selector.class");

    /// Each value starts with the default in backticks, or with the word None.
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `([^`]+)` \\| (?:`([^`]*)`|None)[^|]*\\| (?:`([^`]*)`|None)[^|]*\\| \\w");

    private final KafkaConfigCatalog catalog = new KafkaConfigCatalog();

    private record Defaults(
            @Nullable String chronik, @Nullable String kafka) {}

    @Test
    void everyKafkaSettingIsKnownWithKafkasType() {
        KAFKA.forEach((type, definition) -> definition
                .configKeys()
                .forEach((name, key) -> assertThat(catalog.find(type, name).map(ConfigKey::type))
                        .as(name)
                        .contains(key.type)));
    }

    @Test
    void topicsAndGroupsListExactlyKafkasPublicSettingsBesideChroniksOwn() {
        for (ConfigResource.Type type : Set.of(ConfigResource.Type.TOPIC, ConfigResource.Type.GROUP)) {
            assertThat(catalog.keys(type))
                    .map(ConfigKey::name)
                    .filteredOn(name -> !name.startsWith("chronik."))
                    .containsExactlyInAnyOrderElementsOf(requireNonNull(KAFKA.get(type)).configKeys().values().stream()
                            .filter(key -> !key.internalConfig)
                            .map(key -> key.name)
                            .toList());
        }
    }

    @Test
    void theReferenceListsExactlyTheDefaultsThatDifferFromKafkas() throws IOException {
        // Given
        Map<String, Defaults> different = new TreeMap<>();
        KAFKA.forEach((type, definition) -> definition.configKeys().forEach((name, key) -> {
            Defaults defaults = new Defaults(
                    catalog.find(type, name).orElseThrow().defaultValue(),
                    key.hasDefault() ? ConfigDef.convertToString(key.defaultValue, key.type) : null);
            if (!Objects.equals(defaults.chronik, defaults.kafka) || DIFFERENT_WHEN_UNSET.contains(name))
                different.put(name, defaults);
        }));

        // Then
        assertThat(documentedDifferences()).containsExactlyInAnyOrderEntriesOf(different);
    }

    private static Map<String, Defaults> documentedDifferences() throws IOException {
        // Tests run in the module's directory or in the repository's.
        Path docs = Files.isDirectory(Path.of("docs")) ? Path.of("docs") : Path.of("../../docs");
        String page = Files.readString(docs.resolve("reference/configuration.md"));
        int start = page.indexOf("## Defaults that differ from Kafka");
        Map<String, Defaults> rows = new TreeMap<>();
        for (Matcher row = ROW.matcher(page).region(start, page.indexOf("\n## ", start)); row.find(); )
            rows.put(row.group(1), new Defaults(row.group(2), row.group(3)));
        return rows;
    }
}
