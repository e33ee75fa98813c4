package io.chronik.admin.schema;

import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A schema as it is registered. `metadata` and `ruleSet` are JSON text.
public record SchemaDefinition(
        SchemaType type,
        String text,
        List<SchemaReference> references,
        Optional<String> metadata,
        Optional<String> ruleSet) {
    public SchemaDefinition {
        references = List.copyOf(references);
    }

    public static SchemaDefinition of(SchemaType type, String text, List<SchemaReference> references) {
        return new SchemaDefinition(type, text, references, Optional.empty(), Optional.empty());
    }

    /// Reads the REST API's form: `schema`, and optionally `schemaType`, `references`, `metadata` and `ruleSet`.
    public static SchemaDefinition of(JsonObject json) {
        return new SchemaDefinition(
                SchemaType.valueOf(json.oneOf("schemaType", "AVRO", "PROTOBUF", "JSON")),
                json.text("schema"),
                json.objects("references").stream()
                        .map(reference -> new SchemaReference(
                                reference.text("name"),
                                reference.text("subject"),
                                RegistryJson.integer(reference, "version")))
                        .toList(),
                RegistryJson.object(json, "metadata"),
                RegistryJson.object(json, "ruleSet"));
    }

    public SchemaDefinition withReferences(List<SchemaReference> others) {
        return new SchemaDefinition(type, text, others, metadata, ruleSet);
    }

    /// The fields of the REST API's form, for [Json].
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("schemaType", type);
        fields.put("schema", text);
        fields.put("references", references);
        fields.put("metadata", metadata.map(Json.Raw::new));
        fields.put("ruleSet", ruleSet.map(Json.Raw::new));
        return fields;
    }
}
