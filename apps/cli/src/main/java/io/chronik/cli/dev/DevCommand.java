package io.chronik.cli.dev;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik dev`.
@Command(
        name = "dev",
        description = "Run a multi-node cluster on this machine for development.",
        footer = {"", "Examples:", "  chronik dev cluster 3", "  chronik dev kill 2", "  chronik dev stop"})
public final class DevCommand extends CommandGroup {
    public DevCommand() {
        super(new DevCluster(), new DevKill(), new DevStop());
    }
}
