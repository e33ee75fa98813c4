package io.chronik.cli.schema;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.admin.schema.Subjects;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaType;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The options that complete a schema file to a definition: its type, references and metadata.
final class DefinitionOptions {
    private static final Pattern REFERENCE = Pattern.compile("([^=]+)=(.+?)(?::([0-9]{1,9}|latest))?", Pattern.DOTALL);

    /// The schema types, spelled as users type them.
    enum Type {
        avro,
        protobuf,
        json
    }

    /// A reference as written, whose version may be `latest`.
    record Reference(String name, String subject, String version) {}

    static final class ReferenceConverter implements ITypeConverter<Reference> {
        @Override
        public Reference convert(String written) {
            Matcher parts = REFERENCE.matcher(written);
            if (!parts.matches()) throw new TypeConversionException("expected NAME=SUBJECT[:VERSION], not " + written);
            return new Reference(
                    parts.group(1), parts.group(2), Objects.requireNonNullElse(parts.group(3), RegistryClient.LATEST));
        }
    }

    @Option(
            names = {"-t", "--type"},
            paramLabel = "avro|protobuf|json",
            description = "The schema's type (default: inferred from the file's extension or content).")
    private @Nullable Type type;

    @Option(
            names = {"-r", "--reference"},
            paramLabel = "NAME=SUBJECT[:VERSION]",
            converter = ReferenceConverter.class,
            description = "A schema that this one refers to. NAME is an Avro full name, a Protobuf import or a JSON"
                    + " Schema $$ref; the default version is the latest. Can be repeated.")
    private List<Reference> references = List.of();

    @Option(
            names = "--metadata",
            paramLabel = "FILE",
            description = "A JSON file with the schema's metadata, such as {\"properties\":{\"owner\":\"billing\"}}.")
    private @Nullable Path metadata;

    SchemaDefinition read(Path file, String subject, RegistryClient client) {
        String text = SchemaFile.read(file);
        if (text.isBlank()) throw new Failure(file + " is empty");
        return new SchemaDefinition(
                type == null
                        ? SchemaFile.typeOf(file.toString(), text)
                        : SchemaType.valueOf(type.name().toUpperCase(Locale.ROOT)),
                text,
                references.stream().map(each -> resolve(each, subject, client)).toList(),
                Optional.ofNullable(metadata).map(DefinitionOptions::readMetadata),
                Optional.empty());
    }

    /// Names the file and the inferred type if the registry finds the schema invalid.
    static Failure explained(Failure failure, Path file, SchemaDefinition definition) {
        boolean isInvalid =
                RegistryError.of(failure).filter(error -> error.code() == 42201).isPresent();
        return isInvalid
                ? new Failure(file + " (read as " + definition.type() + "): " + failure.getMessage(), failure)
                : failure;
    }

    private static SchemaReference resolve(Reference reference, String referrer, RegistryClient client) {
        if (!reference.version.equals(RegistryClient.LATEST))
            return new SchemaReference(reference.name, reference.subject, Integer.parseInt(reference.version));
        SchemaVersion latest = client.findLatest(Subjects.resolve(reference.subject, referrer))
                .orElseThrow(() -> new Failure("reference " + reference.name + ": subject " + reference.subject
                        + " does not exist; register it first"));
        return new SchemaReference(reference.name, reference.subject, latest.version());
    }

    private static String readMetadata(Path file) {
        String text = SchemaFile.read(file).strip();
        try {
            if (!text.startsWith("{")) throw new Failure("expected a JSON object");
            var _ = JsonObject.parse(text);
            return text;
        } catch (Failure e) {
            throw new Failure(file + ": " + e.getMessage(), e);
        }
    }
}
