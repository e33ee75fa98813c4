package io.chronik.cli.schema;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.commands.output.OneLine;
import io.chronik.protocol.Failure;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik schema register`.
@Command(
        name = "register",
        description = {
            "Register a schema as the next version of a subject.",
            "Registering the same schema again changes nothing. An incompatible schema is rejected."
        },
        footer = {
            "",
            "Examples:",
            "  chronik schema register orders-value order.avsc",
            "  chronik schema register money.proto money.proto",
            "  chronik schema register invoices-value invoice.proto -r money.proto=money.proto:1",
        })
final class SchemaRegister extends RegistryCommand {
    private record Registered(String subject, int version, int id, Optional<String> guid) {}

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "The subject, usually TOPIC-value or TOPIC-key.")
    private String subject = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The schema file, or - for standard input.")
    private Path file = Path.of("-");

    @Mixin
    private final DefinitionOptions options = new DefinitionOptions();

    @Option(names = "--normalize", description = "Sort the parts of the schema whose order has no meaning.")
    private boolean normalize;

    @Override
    int run(RegistryClient client) {
        SchemaDefinition definition = options.read(file, subject, client);
        try {
            SchemaVersion version = client.register(subject, definition, normalize);
            output.show(
                    new Registered(version.subject(), version.version(), version.id(), version.guid()),
                    out -> out.println("Registered " + OneLine.of(version.label()) + " with id " + version.id()));
            return 0;
        } catch (Failure e) {
            throw DefinitionOptions.explained(e, file, definition);
        }
    }
}
