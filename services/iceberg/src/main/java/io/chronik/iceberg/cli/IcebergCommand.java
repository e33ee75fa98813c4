package io.chronik.iceberg.cli;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik iceberg`.
@Command(
        name = "iceberg",
        description = {
            "Show, resume, purge and drop the Iceberg tables of topics.",
            "The topic setting chronik.iceberg.enable=true creates a table."
        },
        footer = {
            "",
            "Examples:",
            "  chronik topic alter orders -c chronik.iceberg.enable=true",
            "  chronik iceberg status"
        })
public final class IcebergCommand extends CommandGroup {
    public IcebergCommand() {
        super(new IcebergStatus(), new IcebergResume(), new IcebergPurge(), new IcebergDrop());
    }
}
