package io.chronik.cli.backup;

import io.chronik.admin.backup.BackupRequest;
import io.chronik.admin.backup.BackupStatus;
import io.chronik.admin.backup.ObjectIssue;
import io.chronik.commands.client.ConnectedCommand;
import io.chronik.commands.client.WaitOptions;
import io.chronik.protocol.extension.ExtensionClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `chronik backup now`.
@Command(
        name = "now",
        description = {
            "Copy everything that is committed now, and wait until the backup has it.",
            "Also checks the stored objects. Exits with 1 if one is missing or damaged, and cannot be uploaded again.",
            "The point is kept for chronik.backup.retention.ms."
        },
        footer = {"", "Examples:", "  chronik backup now", "  chronik backup now --max-wait 600"})
final class BackupNow extends ConnectedCommand {
    @Option(
            names = "--replace",
            description = "Succeed the backup of another cluster in the same store, which then expires after"
                    + " chronik.backup.retention.ms.")
    private boolean replace;

    @Mixin
    private final WaitOptions waiting = new WaitOptions();

    @Override
    public Integer call() {
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties())) {
            BackupStatus started = start(client);
            if (waiting.isWanted()) waiting.until("the backup", output, () -> progress(client, started.nowMs()));
            BackupStatus status = describe(client);
            output.show(status, out -> BackupText.print(status, out));
            return status.objectIssues().stream().anyMatch(issue -> issue.kind() == ObjectIssue.Kind.LOST) ? 1 : 0;
        }
    }

    /// Null once a kept point has everything that was committed at `requestedMs`. A regular point may get there first,
    /// but is soon deleted.
    private @Nullable String progress(ExtensionClient client, long requestedMs) {
        BackupStatus status = describe(client);
        if (status.keptMs().orElse(status.recoveryPointMs()) >= requestedMs && !status.running())
            return ObjectIssue.anyPending(status.objectIssues()) ? BackupText.progress(status) : null;
        // A new controller does not know the request, and the old one keeps it only for a while.
        return BackupText.progress(status.running() ? status : start(client));
    }

    private static BackupStatus describe(ExtensionClient client) {
        return client.send(BackupRequest.extension(), new BackupRequest.DescribeBackup());
    }

    private BackupStatus start(ExtensionClient client) {
        return client.send(BackupRequest.extension(), new BackupRequest.StartBackup(replace));
    }
}
