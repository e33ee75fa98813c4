package io.chronik.cli.schema;

import io.chronik.admin.schema.CompatibilityResult;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.commands.output.OneLine;
import io.chronik.protocol.Failure;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik schema check`.
@Command(
        name = "check",
        description = {
            "Check whether a schema is compatible with a subject, without registering it.",
            "Exits with 0 if it is, and with 1 if it is not."
        },
        footer = {
            "",
            "Examples:",
            "  chronik schema check orders-value order.avsc",
            "  chronik schema check orders-value order.avsc -v 1",
        })
final class SchemaCheck extends RegistryCommand {
    @Parameters(index = "0", paramLabel = "SUBJECT", description = "The subject.")
    private String subject = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The schema file, or - for standard input.")
    private Path file = Path.of("-");

    @Option(
            names = {"-v", "--version"},
            paramLabel = VersionConverter.LABEL,
            converter = VersionConverter.class,
            description = "Check against this version only (default: those that the compatibility level requires).")
    private @Nullable String version;

    @Mixin
    private final DefinitionOptions options = new DefinitionOptions();

    @Override
    int run(RegistryClient client) {
        CompatibilityResult result = check(client, options.read(file, subject, client));
        output.show(result, out -> {
            out.println((result.compatible() ? "Compatible with " : "Not compatible with ") + OneLine.of(subject));
            result.messages().forEach(message -> out.println("  " + OneLine.of(message)));
        });
        // A misspelt subject must not pass unnoticed.
        if (result.compatible() && isNew(client))
            output.warn("subject " + subject + " has no versions, so any valid schema is compatible");
        return result.compatible() ? 0 : 1;
    }

    private CompatibilityResult check(RegistryClient client, SchemaDefinition definition) {
        try {
            return client.check(subject, Optional.ofNullable(version), definition);
        } catch (Failure e) {
            throw DefinitionOptions.explained(e, file, definition);
        }
    }

    private boolean isNew(RegistryClient client) {
        try {
            return client.findLatest(subject).isEmpty();
        } catch (Failure e) {
            if (RegistryError.hasStatus(e, 403)) return false;
            throw e;
        }
    }
}
