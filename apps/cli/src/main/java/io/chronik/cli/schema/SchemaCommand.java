package io.chronik.cli.schema;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik schema`.
@Command(
        name = "schema",
        aliases = "schemas",
        description = "Register, inspect, compare and migrate schemas in the schema registry.",
        footer = {
            "",
            "Examples:",
            "  chronik schema register orders-value order.avsc",
            "  chronik schema diff orders-value",
            "  chronik schema import http://old-registry:8081",
        })
public final class SchemaCommand extends CommandGroup {
    public SchemaCommand() {
        super(
                new SchemaList(),
                new SchemaGet(),
                new SchemaRegister(),
                new SchemaCheck(),
                new SchemaCompare(),
                new SchemaDelete(),
                new SchemaConfig(),
                new SchemaImportCommand(),
                new SchemaExport());
    }
}
