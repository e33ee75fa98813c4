package io.chronik.cli.member;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik node`.
@Command(
        name = "node",
        description = "List, drain and decommission nodes (brokers), and change the metadata quorum.",
        footer = {
            "",
            "Examples:",
            "  chronik node list",
            "  chronik node disk",
            "  chronik node drain 3",
            "  chronik node remove 3"
        })
public final class NodeCommand extends CommandGroup {
    public NodeCommand() {
        super(
                new NodeList(),
                new NodeDiskCommand(),
                new NodeCheck(),
                new NodeDrain(),
                new NodeRemove(),
                new AddVoter(),
                new RemoveVoter());
    }
}
