package io.chronik.registry.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.schemas.InvalidSchemaException;
import java.util.HashMap;
import java.util.Map;

/// A schema's `metadata`: `tags` for each field path, `properties`, and the names of the `sensitive` properties.
public final class SchemaMetadata {
    /// The property that, where a schema has it, holds the number of the schema's version.
    public static final String VERSION_PROPERTY = "confluent:version";

    private SchemaMetadata() {}

    /// @param path names the value in error messages
    public static String canonical(JsonNode metadata, String path) throws InvalidSchemaException {
        if (!metadata.isObject()) throw new InvalidSchemaException(path + " must be an object");
        ObjectNode canonical = ContractJson.newObject();
        ObjectNode tags = canonical.putObject("tags");
        for (Map.Entry<String, JsonNode> field :
                ContractJson.fields(metadata.path("tags"), path + ".tags").entrySet()) {
            tags.set(field.getKey(), ContractJson.stringSet(field.getValue(), path + ".tags." + field.getKey()));
        }
        canonical.set("properties", ContractJson.stringMap(metadata.path("properties"), path + ".properties"));
        canonical.set("sensitive", ContractJson.stringSet(metadata.path("sensitive"), path + ".sensitive"));
        return ContractJson.write(canonical);
    }

    /// Combines layers. For the same field path or property, a later layer wins.
    public static String merge(String... layers) throws InvalidSchemaException {
        ObjectNode merged = ContractJson.newObject();
        for (String layer : layers) {
            ObjectNode metadata = ContractJson.read(layer);
            merged.withObjectProperty("tags").setAll(metadata.withObjectProperty("tags"));
            merged.withObjectProperty("properties").setAll(metadata.withObjectProperty("properties"));
            merged.withArrayProperty("sensitive").addAll(metadata.withArrayProperty("sensitive"));
        }
        return canonical(merged, "metadata");
    }

    public static Map<String, String> properties(String metadata) {
        Map<String, String> properties = new HashMap<>();
        for (Map.Entry<String, JsonNode> field :
                ContractJson.read(metadata).path("properties").properties()) {
            properties.put(field.getKey(), field.getValue().asText());
        }
        return properties;
    }

    /// Updates the property `confluent:version`, if it is there, so that a new version does not inherit the old number.
    public static String withVersion(String metadata, int version) {
        ObjectNode parsed = ContractJson.read(metadata);
        if (!parsed.path("properties").has(VERSION_PROPERTY)) return metadata;
        parsed.withObjectProperty("properties").put(VERSION_PROPERTY, Integer.toString(version));
        return ContractJson.write(parsed);
    }
}
