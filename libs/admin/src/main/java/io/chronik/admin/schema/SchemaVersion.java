package io.chronik.admin.schema;

import io.chronik.protocol.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// One version of a subject. Older registries have no GUIDs.
///
/// @param deleted whether the version is soft-deleted
public record SchemaVersion(
        String subject, int version, int id, Optional<String> guid, boolean deleted, SchemaDefinition definition) {
    /// Reads the REST API's form.
    public static SchemaVersion of(JsonObject json) {
        return new SchemaVersion(
                json.text("subject"),
                RegistryJson.integer(json, "version"),
                RegistryJson.integer(json, "id"),
                json.find("guid"),
                json.oneOf("deleted", "false", "true").equals("true"),
                SchemaDefinition.of(json));
    }

    public SchemaVersion withDeleted(boolean isDeleted) {
        return new SchemaVersion(subject, version, id, guid, isDeleted, definition);
    }

    /// The fields of the REST API's form, for [io.chronik.protocol.Json].
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("subject", subject);
        fields.put("version", version);
        fields.put("id", id);
        fields.put("guid", guid);
        fields.put("deleted", deleted);
        fields.putAll(definition.fields());
        return fields;
    }

    public boolean refersTo(SchemaVersion other) {
        return definition.references().stream()
                .anyMatch(reference -> reference.version() == other.version
                        && Subjects.resolve(reference.subject(), subject).equals(other.subject));
    }

    /// A label for messages: `orders-value version 2`.
    public String label() {
        return subject + " version " + version;
    }
}
