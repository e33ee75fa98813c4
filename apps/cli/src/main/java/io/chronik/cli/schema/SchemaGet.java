package io.chronik.cli.schema;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.schemas.wire.SchemaId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik schema get`.
@Command(
        name = "get",
        description = {
            "Print a schema, by subject and version, by id, or by GUID.",
            "Prints only the schema's text. -o json adds its id, GUID, references and metadata."
        },
        footer = {
            "",
            "Examples:",
            "  chronik schema get orders-value > order.avsc",
            "  chronik schema get orders-value -v 1 -o json",
            "  chronik schema get --id 7",
        })
final class SchemaGet extends RegistryCommand {
    @Parameters(paramLabel = "SUBJECT", arity = "0..1", description = "The subject. With --id, it selects the context.")
    private String subject = "";

    @Option(
            names = {"-v", "--version"},
            paramLabel = VersionConverter.LABEL,
            converter = VersionConverter.class,
            description = "The version (default: latest).")
    private @Nullable String version;

    @Option(names = "--id", paramLabel = "N", description = "The schema's id.")
    private @Nullable Integer id;

    @Option(names = "--guid", paramLabel = "GUID", description = "The schema's GUID.")
    private @Nullable UUID guid;

    @Option(names = "--deleted", description = "Also find a soft-deleted version.")
    private boolean deleted;

    @Option(names = "--raw", description = "Print the text as it is stored, without formatting it.")
    private boolean raw;

    @Override
    protected void checkUsage() {
        if (subject.isEmpty() && id == null && guid == null) throw usage("pass a subject, --id or --guid");
        if (Stream.of(version, id, guid).filter(Objects::nonNull).count() > 1)
            throw usage("pass only one of --version, --id and --guid");
    }

    @Override
    Optional<String> requiredSubject() {
        return id == null && guid == null ? Optional.of(subject) : Optional.empty();
    }

    @Override
    int run(RegistryClient client) {
        Map<String, Object> fields = new LinkedHashMap<>();
        SchemaDefinition definition;
        if (id != null) {
            definition = client.schema(new SchemaId.Id(id), subject);
            fields.put("id", id);
        } else if (guid != null) {
            definition = client.schema(new SchemaId.Guid(guid), subject);
            fields.put("guid", guid);
        } else {
            SchemaVersion found =
                    client.version(subject, Objects.requireNonNullElse(version, RegistryClient.LATEST), deleted);
            definition = found.definition();
            fields.putAll(found.fields());
        }
        fields.putAll(definition.fields());
        output.show(
                fields,
                out -> out.println((raw ? definition.text() : client.prettyText(subject, definition)).stripTrailing()));
        return 0;
    }
}
