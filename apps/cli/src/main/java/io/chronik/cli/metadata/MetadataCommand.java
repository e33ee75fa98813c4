package io.chronik.cli.metadata;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik metadata`.
@Command(
        name = "metadata",
        description = "Inspect a node's metadata log.",
        footer = {"", "Examples:", "  chronik metadata dump chronik-data | jq .command"})
public final class MetadataCommand extends CommandGroup {
    public MetadataCommand() {
        super(new MetadataDump());
    }
}
