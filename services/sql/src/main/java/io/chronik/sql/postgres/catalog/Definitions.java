package io.chronik.sql.postgres.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.stream.Collectors;

/// The catalog's relations and functions by name, from the tables next to this class.
final class Definitions {
    static final Map<String, String> RELATIONS = read("relations.tsv");
    static final Map<String, String> FUNCTIONS = read("functions.tsv");

    private Definitions() {}

    static boolean isAlwaysEmpty(String relation) {
        return RELATIONS.getOrDefault(relation, "").endsWith("WHERE false");
    }

    private static Map<String, String> read(String name) {
        try (InputStream in = requireNonNull(Definitions.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t", 2))
                    .collect(Collectors.toUnmodifiableMap(fields -> fields[0], fields -> fields[1]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
