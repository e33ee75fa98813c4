package io.chronik.cli.storage;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;
/// `chronik storage`.

@Command(
        name = "storage",
        description = "Inspect and manage the object store for tiered storage and backup.",
        footer = {
            "",
            "Examples:",
            "  chronik storage status",
            "  chronik storage check --config server.properties",
            "  chronik storage pins"
        })
public final class StorageCommand extends CommandGroup {
    public StorageCommand() {
        super(new StorageStatusCommand(), new StorageCheck(), new StorageClaimCommand(), new StoragePinsCommand());
    }
}
