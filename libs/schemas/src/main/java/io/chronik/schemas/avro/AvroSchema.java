package io.chronik.schemas.avro;

import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.PayloadCodec;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.TypedReader;
import java.util.List;
import java.util.Optional;
import org.apache.avro.Schema;

/// A parsed Avro schema. Its identity is its full JSON: Avro's Parsing Canonical Form drops defaults and logical
/// types, and `Schema.equals` ignores documentation.
final class AvroSchema implements ParsedSchema {
    private final SchemaSource source;
    private final AvroType root;
    private final Schema schema;
    private final String canonicalText;
    private final AvroCodec codec;

    /// @param referenced the types that references define, which the text only names
    @SuppressWarnings("deprecation") // Avro has no other way to print a schema without its references.
    AvroSchema(SchemaSource source, AvroType root, List<Schema> referenced) {
        this.source = source;
        this.root = root;
        this.schema = root.schema();
        this.canonicalText = schema.toString(referenced, false);
        this.codec = new AvroCodec(root);
    }

    @Override
    public SchemaType type() {
        return SchemaType.AVRO;
    }

    @Override
    public String canonicalText() {
        return canonicalText;
    }

    /// Avro prints its own attributes in a fixed order, and all others in the order in which it read them.
    @Override
    public String normalizedText() {
        try {
            SchemaDocument document = SchemaDocument.read(canonicalText, new NameBudget());
            document.sort();
            SchemaSource sorted = new SchemaSource(SchemaType.AVRO, document.text(), source.dependencies());
            return AvroSchemas.parse(sorted, Strictness.LENIENT).canonicalText();
        } catch (InvalidSchemaException pastALimit) {
            // The canonical text defines each type at its first use, which can take a schema past a limit on names.
            return canonicalText;
        }
    }

    @Override
    public String prettyText() {
        return AvroJson.pretty(canonicalText);
    }

    @Override
    public Optional<String> formatted(String format) {
        return format.equalsIgnoreCase("resolved") ? Optional.of(schema.toString()) : Optional.empty();
    }

    @Override
    public CompatibilityReport checkCompatibility(ParsedSchema old, CompatibilityCheck check) {
        return SchemaResolution.compare(schema, ((AvroSchema) old).schema, check.direction());
    }

    @Override
    public PayloadCodec codec(List<Integer> messagePath) {
        return codec;
    }

    @Override
    public TypedReader typedReader(List<Integer> messagePath, List<ParsedSchema> later) throws InvalidPayloadException {
        return codec.typedReader(
                later.stream().map(version -> ((AvroSchema) version).root).toList());
    }

    @Override
    public Optional<String> recordName(List<Integer> messagePath) {
        return TypeNames.isNamed(schema) ? Optional.of(schema.getFullName()) : Optional.empty();
    }
}
