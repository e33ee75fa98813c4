package io.chronik.schemas.formats;

import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaSource.Dependency;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.avro.AvroSchemas;
import io.chronik.schemas.json.JsonSchemas;
import io.chronik.schemas.protobuf.ProtobufSchemas;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Applies the limits that all formats share, and hands a schema to its format's parser. A format's libraries are
/// loaded by the first schema of that format.
public final class SchemaParser {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private SchemaParser() {}

    public static ParsedSchema parse(SchemaSource source, Strictness strictness) throws InvalidSchemaException {
        SchemaSource checked = check(source);
        return switch (checked.type()) {
            case AVRO -> AvroSchemas.parse(checked, strictness);
            case PROTOBUF -> ProtobufSchemas.parse(checked, strictness);
            case JSON -> JsonSchemas.parse(checked, strictness);
        };
    }

    private static SchemaSource check(SchemaSource source) throws InvalidSchemaException {
        if (source.dependencies().size() > SchemaLimits.MAX_DEPENDENCIES) {
            throw new InvalidSchemaException(
                    "the schema has " + source.dependencies().size()
                            + " direct and indirect references, and the limit is " + SchemaLimits.MAX_DEPENDENCIES);
        }
        long totalBytes = checkedSizeBytes("the schema", source.text());
        List<Dependency> dependencies = new ArrayList<>();
        for (Dependency dependency : source.dependencies()) {
            totalBytes += checkedSizeBytes("the reference " + dependency.name(), dependency.text());
            if (totalBytes > SchemaLimits.MAX_TOTAL_BYTES) {
                throw new InvalidSchemaException("the schema and its references are larger than the limit of "
                        + SchemaLimits.MAX_TOTAL_BYTES + " bytes in total");
            }
            dependencies.add(new Dependency(dependency.name(), withoutByteOrderMark(dependency.text())));
        }
        String text = withoutByteOrderMark(source.text());
        if (text.isBlank()) {
            throw new InvalidSchemaException("the schema is empty");
        }
        return new SchemaSource(source.type(), text, dependencies);
    }

    private static int checkedSizeBytes(String what, String text) throws InvalidSchemaException {
        // A character takes at least one byte, so a text that is too long need not be encoded.
        int sizeBytes = text.length() > SchemaLimits.MAX_SCHEMA_BYTES
                ? text.length()
                : text.getBytes(StandardCharsets.UTF_8).length;
        if (sizeBytes > SchemaLimits.MAX_SCHEMA_BYTES) {
            throw new InvalidSchemaException(what + " is larger than the limit of " + SchemaLimits.MAX_SCHEMA_BYTES
                    + " bytes; move some of its types to referenced schemas");
        }
        return sizeBytes;
    }

    private static String withoutByteOrderMark(String text) {
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }
}
