package io.chronik.cli.upgrade;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik cluster upgrade`.
@Command(
        name = "upgrade",
        description = {
            "Check and finalize a rolling upgrade.",
            "Check the cluster, restart each node with the new release, then finalize. Until you finalize, you can"
                    + " roll back."
        },
        footer = {
            "",
            "Examples:",
            "  chronik cluster upgrade check",
            "  chronik cluster upgrade status",
            "  chronik cluster upgrade finalize"
        })
public final class UpgradeCommand extends CommandGroup {
    public UpgradeCommand() {
        super(new UpgradeCheck(), new UpgradeStatusCommand(), new UpgradeFinalize());
    }
}
