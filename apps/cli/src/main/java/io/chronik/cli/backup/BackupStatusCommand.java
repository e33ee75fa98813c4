package io.chronik.cli.backup;

import io.chronik.admin.backup.BackupRequest;
import io.chronik.admin.backup.BackupStatus;
import io.chronik.commands.client.ConnectedCommand;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.tiers.backup.BackupSettings;
import io.chronik.tiers.backup.BackupViews;
import io.chronik.tiers.store.NodeStores;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `chronik backup status`.
@Command(
        name = "status",
        description = {
            "Show the recovery point: the time up to which a restore has everything.",
            "Asks the cluster, or with --url reads the store. Exits with 1 if the backup is stale, lacks objects or has"
                    + " another problem."
        },
        footer = {"", "Examples:", "  chronik backup status", "  chronik backup status --url s3://acme-chronik/prod"})
final class BackupStatusCommand extends ConnectedCommand {

    @Mixin
    private final BackupLocation location = new BackupLocation();

    @Override
    public Integer call() {
        BackupStatus status = location.isGiven() ? fromStore() : fromCluster();
        output.show(status, out -> BackupText.print(status, out));
        return status.problems().isEmpty() && status.recoveryPointMs() >= 0 ? 0 : 1;
    }

    private BackupStatus fromStore() {
        try (NodeStores stores = location.open()) {
            return BackupViews.ofStore(
                    stores,
                    System.currentTimeMillis(),
                    BackupSettings.of(location.settings()).intervalMs());
        }
    }

    private BackupStatus fromCluster() {
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties())) {
            return client.send(BackupRequest.extension(), new BackupRequest.DescribeBackup());
        }
    }
}
