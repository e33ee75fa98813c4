package io.chronik.admin.schema;

import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.schemas.DataType;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.PayloadCodec;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.WireFormat;
import java.util.List;
import java.util.Optional;

/// Encodes JSON with one version of a subject. Thread-safe.
public final class RecordEncoder {
    private final SchemaVersion version;
    private final ParsedSchema schema;
    private final List<Integer> messagePath;
    private final PayloadCodec codec;

    private RecordEncoder(SchemaVersion version, ParsedSchema schema, List<Integer> messagePath) {
        this.version = version;
        this.schema = schema;
        this.messagePath = messagePath;
        this.codec = codec(schema, messagePath);
    }

    /// @param version a number, or `latest`
    /// @param messageName the simple or full name of a Protobuf message; empty for the first one
    public static RecordEncoder of(
            RegistryClient client, String subject, String version, Optional<String> messageName) {
        SchemaVersion found = client.version(subject, version, false);
        ParsedSchema schema = RegistryClient.parse(client.source(found.subject(), found.definition()));
        List<Integer> path = messageName
                .map(name -> schema.messagePath(name).orElseThrow(() -> noSuchMessage(found, name)))
                .orElse(List.of());
        return new RecordEncoder(found, schema, path);
    }

    private static Failure noSuchMessage(SchemaVersion version, String name) {
        return new Failure(
                version.definition().type() == SchemaType.PROTOBUF
                        ? version.label() + " has no message " + name
                        : "a message name only applies to Protobuf, and " + version.label() + " is "
                                + version.definition().type());
    }

    /// The key or value, with the wire format's prefix.
    public byte[] encode(String json) {
        return WireFormat.withPrefix(
                version.id(), version.definition().type(), messagePath, payload(codec, json, version.label()));
    }

    /// The type of the JSON that [#encode] takes.
    public DataType dataType() {
        try {
            return schema.typedReader(messagePath, List.of()).dataType();
        } catch (InvalidPayloadException e) {
            throw new Failure(String.valueOf(e.getMessage()), e);
        }
    }

    static PayloadCodec codec(ParsedSchema schema, List<Integer> messagePath) {
        try {
            return schema.codec(messagePath);
        } catch (InvalidPayloadException e) {
            throw new Failure(String.valueOf(e.getMessage()), e);
        }
    }

    /// For a schema that is a string, as those of keys often are, the quotes may be omitted.
    static byte[] payload(PayloadCodec codec, String json, String schemaLabel) {
        try {
            return codec.fromJson(json);
        } catch (InvalidPayloadException e) {
            return asString(codec, json)
                    .orElseThrow(() -> new Failure("does not match " + schemaLabel + ": " + e.getMessage(), e));
        }
    }

    private static Optional<byte[]> asString(PayloadCodec codec, String text) {
        String start = text.stripLeading();
        if (start.startsWith("{") || start.startsWith("[") || start.startsWith("\"")) return Optional.empty();
        try {
            return Optional.of(codec.fromJson(Json.line(text)));
        } catch (InvalidPayloadException notAString) {
            return Optional.empty();
        }
    }
}
