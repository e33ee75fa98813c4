package io.chronik.schemas;

import java.util.List;

/// Everything that is needed to parse a schema.
///
/// @param dependencies the referenced schemas, direct and indirect, each once and after those that it refers to
public record SchemaSource(SchemaType type, String text, List<Dependency> dependencies) {
    /// The text of a referenced schema, under its [name][SchemaReference#name()].
    public record Dependency(String name, String text) {}

    public SchemaSource {
        dependencies = List.copyOf(dependencies);
    }

    public static SchemaSource of(SchemaType type, String text) {
        return new SchemaSource(type, text, List.of());
    }
}
