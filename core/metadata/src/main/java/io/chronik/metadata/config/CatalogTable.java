package io.chronik.metadata.config;

import static java.util.Objects.requireNonNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/// The settings of one kind of resource, from a table that is a resource of this class. A row:
///
///     name | type | default ("null" for none) | rule | update mode | honoured, ignored or rejected | text
final class CatalogTable {
    private static final String FEATURE_TABLES = "META-INF/chronik/";
    private static final String KNOWN_ONLY = "A Kafka config that Chronik stores and describes, but otherwise ignores";

    private CatalogTable() {}

    /// The built-in table `resource`.
    static SortedMap<String, CatalogEntry> load(String resource) {
        SortedMap<String, CatalogEntry> entries = new TreeMap<>();
        read(requireNonNull(CatalogTable.class.getResource(resource), resource), entries);
        return Collections.unmodifiableSortedMap(entries);
    }

    /// The built-in table `resource`, and the table of the same name in every feature's jar.
    static SortedMap<String, CatalogEntry> loadWithFeatures(String resource) {
        SortedMap<String, CatalogEntry> entries = new TreeMap<>(load(resource));
        CatalogTable.class.getClassLoader().resources(FEATURE_TABLES + resource).forEach(table -> read(table, entries));
        return Collections.unmodifiableSortedMap(entries);
    }

    private static void read(URL table, SortedMap<String, CatalogEntry> entries) {
        try (var reader = new BufferedReader(new InputStreamReader(table.openStream(), StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (line.isEmpty() || line.charAt(0) == '#') continue;
                CatalogEntry entry = entry(line);
                if (entries.put(entry.key().name(), entry) != null)
                    throw new IllegalStateException(
                            table + " declares " + entry.key().name() + ", which already exists");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CatalogEntry entry(String line) {
        String[] cells = line.split("\t", -1);
        if (cells.length != 7) throw new IllegalStateException("a row must have seven cells: " + line);
        ConfigDef.Type type = ConfigDef.Type.valueOf(cells[1]);
        UpdateMode mode = updateMode(cells[4]);
        Treatment treatment = treatment(cells[5], cells[6]);
        ConfigKey key = new ConfigKey(
                cells[0],
                type,
                nullable(cells[2]),
                documentation(treatment, cells[6]),
                ConfigSynonyms.of(cells[0], mode == null),
                mode == UpdateMode.READ_ONLY,
                type == ConfigDef.Type.PASSWORD,
                treatment instanceof Treatment.Honoured);
        return new CatalogEntry(
                key, ValueRule.parse(cells[3]), mode == null ? UpdateMode.CLUSTER_WIDE : mode, treatment);
    }

    private static @Nullable String nullable(String cell) {
        return cell.equals("null") ? null : cell;
    }

    /// Null for settings that belong to topics and groups, which may always be changed.
    private static @Nullable UpdateMode updateMode(String cell) {
        return switch (cell) {
            case "-" -> null;
            case "read-only" -> UpdateMode.READ_ONLY;
            case "per-broker" -> UpdateMode.PER_NODE;
            case "cluster-wide" -> UpdateMode.CLUSTER_WIDE;
            default -> throw new IllegalStateException("no such update mode: " + cell);
        };
    }

    private static Treatment treatment(String cell, String text) {
        return switch (cell) {
            case "honoured" -> new Treatment.Honoured();
            case "ignored" -> new Treatment.Ignored(text);
            case "rejected" -> new Treatment.Rejected(text);
            default -> throw new IllegalStateException("no such treatment: " + cell);
        };
    }

    private static String documentation(Treatment treatment, String text) {
        return switch (treatment) {
            case Treatment.Honoured() -> text;
            case Treatment.Ignored(String reason) when reason.startsWith("Accepted") -> reason;
            case Treatment.Ignored(String reason) -> reason.isEmpty() ? KNOWN_ONLY + "." : KNOWN_ONLY + ": " + reason;
            case Treatment.Rejected(String advice) -> "Not available in this release: " + advice + ".";
        };
    }
}
