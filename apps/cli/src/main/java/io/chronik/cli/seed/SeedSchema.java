package io.chronik.cli.seed;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.cli.schema.SchemaFile;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import io.chronik.schemas.SchemaSource;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A schema in a seed file, and the compatibility level that its subject gets.
public record SeedSchema(String subject, SchemaDefinition definition, Optional<String> compatibility) {
    public static final List<String> FIELDS = List.of(
            "subject", "schema", "schemaFile", "schemaType", "references", "metadata", "ruleSet", "compatibility");

    /// @param seedFile what a relative `schemaFile` is next to
    static SeedSchema of(JsonObject entry, Path seedFile) {
        for (String name : entry.fields().keySet()) {
            if (!FIELDS.contains(name))
                throw new Failure("a schema allows only " + String.join(", ", FIELDS) + "; this entry has " + name);
        }
        SchemaDefinition definition = definition(entry, seedFile);
        // References can only be resolved once the node runs.
        if (definition.references().isEmpty()) {
            var _ = RegistryClient.parse(SchemaSource.of(definition.type(), definition.text()));
        }
        return new SeedSchema(entry.text("subject"), definition, entry.find("compatibility"));
    }

    /// The entry's schema, which is not parsed yet.
    public static SchemaDefinition definition(JsonObject entry, Path seedFile) {
        if (entry.has("schema") == entry.has("schemaFile"))
            throw new Failure("a schema needs either the field schema or the field schemaFile");
        String fileName = entry.find("schemaFile").orElse("");
        String text = fileName.isEmpty() ? entry.text("schema") : SchemaFile.read(seedFile.resolveSibling(fileName));
        Map<String, Optional<String>> fields = new HashMap<>(entry.fields());
        fields.put("schema", Optional.of(text));
        fields.putIfAbsent(
                "schemaType", Optional.of(SchemaFile.typeOf(fileName, text).name()));
        return SchemaDefinition.of(new JsonObject(fields));
    }

    void register(RegistryClient client) {
        compatibility.ifPresent(level -> client.setCompatibility(subject, level));
        var _ = client.register(subject, definition, false);
    }
}
