package io.chronik.cli.backup;

import io.chronik.cli.restore.ReportCommand;
import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik backup`.
@Command(
        name = "backup",
        description = "Show, update and verify the cluster's backup in its object store.",
        footer = {
            "",
            "Examples:",
            "  chronik backup status",
            "  chronik backup now",
            "  chronik backup verify --url s3://acme-chronik/prod --key-file backup.key",
        })
public final class BackupCommand extends CommandGroup {
    public BackupCommand() {
        super(new BackupStatusCommand(), new BackupNow(), new BackupVerify(), new ReportCommand());
    }
}
