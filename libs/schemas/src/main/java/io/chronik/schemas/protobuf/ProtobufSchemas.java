package io.chronik.schemas.protobuf;

import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.protobuf.descriptor.ProtoFile;
import io.chronik.schemas.protobuf.descriptor.ProtoLoader;
import java.nio.charset.StandardCharsets;

/// Parses Protobuf schemas: proto2, proto3 and the editions 2023 and 2024.
public final class ProtobufSchemas {
    private ProtobufSchemas() {}

    /// The schema and each dependency is `.proto` text or a `FileDescriptorProto` in base64.
    public static ParsedSchema parse(SchemaSource source, Strictness strictness) throws InvalidSchemaException {
        ProtoFile file = ProtoLoader.load(source, strictness);
        try {
            // Both texts are printed now, so that a schema that cannot be printed does not fail later.
            var schema = new ProtobufSchema(file);
            String normalized = schema.normalizedText();
            if (strictness == Strictness.STRICT) {
                requireWithinLimit(schema.canonicalText());
                requireWithinLimit(normalized);
            }
            return schema;
        } catch (IllegalArgumentException unprintable) {
            throw new InvalidSchemaException(String.valueOf(unprintable.getMessage()));
        }
    }

    /// The registry stores the printed text, which can be longer than the source, and must be able to parse it again.
    private static void requireWithinLimit(String printed) throws InvalidSchemaException {
        if (printed.getBytes(StandardCharsets.UTF_8).length <= SchemaLimits.MAX_SCHEMA_BYTES) return;
        throw new InvalidSchemaException("once formatted, the schema is larger than the limit of "
                + SchemaLimits.MAX_SCHEMA_BYTES + " bytes; split it and use references");
    }
}
