package io.chronik.cli.cluster;

import io.chronik.cli.balancing.RebalanceCommand;
import io.chronik.cli.balancing.ReplicateCommand;
import io.chronik.cli.upgrade.UpgradeCommand;
import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik cluster`.
@Command(
        name = "cluster",
        description = "Show the cluster's status and health, and change its settings.",
        footer = {
            "",
            "Examples:",
            "  chronik cluster status",
            "  chronik cluster status -o json",
            "  chronik cluster health"
        })
public final class ClusterCommand extends CommandGroup {
    public ClusterCommand() {
        super(
                new ClusterStatus(),
                new HealthCommand(),
                new LossesCommand(),
                new ClusterConfigure(),
                new RebalanceCommand(),
                new ReplicateCommand(),
                new UpgradeCommand(),
                new RecoverCommand());
    }
}
