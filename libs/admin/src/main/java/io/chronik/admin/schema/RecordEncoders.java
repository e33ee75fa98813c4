package io.chronik.admin.schema;

import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.schemas.wire.WireFormat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// Encodes the keys and values of records in JSON form, fetching each schema once. One thread.
///
/// A record names a value's schema with `valueSubject`, and optionally `valueVersion` and `valueMessage`; or with
/// `valueSchema`, as it is printed beside a decoded value. The same holds for the key.
public final class RecordEncoders {
    private static final Cap MAX_SCHEMAS = Cap.of("schemas.encoders", 100, 1);

    private record Choice(String subject, String version, Optional<String> message) {}

    private final RegistryClient client;
    private final Optional<String> target;
    private final Map<Choice, RecordEncoder> bySubject = new HashMap<>();
    private final Map<SchemaCache.Key, ParsedSchema> byId = new HashMap<>();

    /// Encoders for records that stay in the topic that they name.
    public RecordEncoders(RegistryClient client) {
        this.client = client;
        target = Optional.empty();
    }

    /// Encoders for records that go to this topic, in which an id can mean another schema than in their own.
    public RecordEncoders(RegistryClient client, String target) {
        this.client = client;
        this.target = Optional.of(target);
    }

    public static boolean namesSchema(JsonObject record, RecordPart part) {
        return Stream.of("Subject", "Version", "Message", "Schema")
                .anyMatch(suffix -> record.find(part.field() + suffix).isPresent());
    }

    /// Encodes a part that is not null and [names a schema][#namesSchema].
    ///
    /// @param hasIdHeader whether the record has the part's schema id header, which replaces the prefix
    public byte[] encode(JsonObject record, RecordPart part, boolean hasIdHeader) {
        String name = part.field();
        if (MAX_SCHEMAS.isReachedBy(bySubject.size())) bySubject.clear();
        if (MAX_SCHEMAS.isReachedBy(byId.size())) byId.clear();
        try {
            if (record.find(name + "Subject").isEmpty()
                    && record.find(name + "Schema").isPresent()) return encodeById(record, part, hasIdHeader);
            if (hasIdHeader)
                throw new Failure("remove the header " + part.header() + ", which would override " + name + "Subject");
            Choice choice = new Choice(
                    record.text(name + "Subject"),
                    record.find(name + "Version").orElse(RegistryClient.LATEST),
                    record.find(name + "Message"));
            return bySubject
                    .computeIfAbsent(
                            choice, _ -> RecordEncoder.of(client, choice.subject, choice.version, choice.message))
                    .encode(record.text(name));
        } catch (Failure e) {
            throw new Failure(name + ": " + e.getMessage(), e);
        }
    }

    /// Encodes `json` with the schema that a part of a record of `topic` was decoded with.
    public byte[] encode(String topic, RecordPart part, String json, UsedSchema schema, boolean hasIdHeader) {
        Map<String, Optional<String>> fields = Map.of(
                "topic",
                Optional.of(topic),
                part.field(),
                Optional.of(json),
                part.field() + "Schema",
                Optional.of(Json.line(schema)));
        return encode(new JsonObject(fields), part, hasIdHeader);
    }

    private byte[] encodeById(JsonObject record, RecordPart part, boolean hasIdHeader) {
        JsonObject used = record.object(part.field() + "Schema");
        SchemaId id = idOf(used);
        String topic = record.find("topic").orElse("");
        ParsedSchema schema = byId.computeIfAbsent(
                new SchemaCache.Key(topic, part, id),
                _ -> ParsedSchemas.of(target.flatMap(name -> new BoundSubjects(client, name).findSource(part, id))
                        .orElseGet(() -> new BoundSubjects(client, topic).source(part, id))));
        List<Integer> path = RegistryJson.integers(used.find("messageIndexes").orElse(""));
        byte[] payload =
                RecordEncoder.payload(RecordEncoder.codec(schema, path), record.text(part.field()), "schema " + id);
        if (hasIdHeader) return payload;
        if (id instanceof SchemaId.Id(int number)) return WireFormat.withPrefix(number, schema.type(), path, payload);
        throw new Failure("a schema that is named by its GUID needs the header " + part.header());
    }

    private static SchemaId idOf(JsonObject used) {
        if (used.find("guid").isEmpty()) return new SchemaId.Id(RegistryJson.integer(used, "id"));
        try {
            return new SchemaId.Guid(UUID.fromString(used.text("guid")));
        } catch (IllegalArgumentException e) {
            throw new Failure("guid is not a valid GUID: " + used.text("guid"), e);
        }
    }
}
