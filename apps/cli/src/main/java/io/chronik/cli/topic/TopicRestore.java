package io.chronik.cli.topic;

import io.chronik.admin.redrive.RedriveFilter;
import io.chronik.admin.restore.RestoreReport;
import io.chronik.admin.restore.RestoreRequest;
import io.chronik.cli.restore.ReportText;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Table;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.trash.TrashClient;
import io.chronik.protocol.trash.TrashRequest.RestoreFromTrash;
import io.chronik.protocol.trash.TrashResponse.RestoredTopic;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// `chronik topic restore`.
@Command(
        name = "restore",
        aliases = "undelete",
        description = {
            "Restore a deleted topic from the trash, or a topic from a backup.",
            "The trash brings back its records, its settings and the offsets of consumer groups. With --backup, --from"
                    + " or --to-time, a new topic gets the records and settings in the backup."
        },
        footer = {
            "",
            "Examples:",
            "  chronik topic restore orders",
            "  chronik topic restore orders --as orders-old",
            "  chronik topic restore orders -c retention.ms=-1",
            "  chronik topic restore orders --backup --as orders-copy",
            "  chronik topic restore orders --to-time 2026-11-23T10:00:00Z --as orders-before",
            "  chronik topic restore orders --from s3://backups/prod --dry-run",
        })
final class TopicRestore extends ClientCommand {
    /// The node searches the backup points, and reads a segment of each partition to find a time.
    private static final int BACKUP_TIMEOUT_MS = 600_000;

    @Parameters(paramLabel = "DELETED-TOPIC", description = "The name that the topic had.")
    private String name = "";

    @Option(names = "--as", paramLabel = "NAME", description = "Restore it under this name, if its own is in use.")
    private @Nullable String newName;

    @Option(
            names = "--id",
            paramLabel = "TOPIC-ID",
            description = "Which topic to restore, if the name was deleted several times (default: the last one).")
    private @Nullable String id;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "KEY=VALUE",
            description = "Change a topic setting, such as retention.ms=-1 to keep old records. Can be repeated.")
    private Map<String, String> configs = new LinkedHashMap<>();

    @Option(
            names = "--force",
            description = "Restore it even if records are missing, or the new name has additional readers.")
    private boolean force;

    @Option(names = "--backup", description = "Restore it from this cluster's backup.")
    private boolean backup;

    @Option(
            names = "--from",
            paramLabel = "URL",
            description = "Restore it from the backup in this store, which the nodes must be able to read.")
    private @Nullable String url;

    @Option(
            names = "--to-time",
            paramLabel = "TIME",
            description =
                    "Restore it from the backup up to this time, such as 2026-11-23T10:00:00Z, or 2h for two hours ago.")
    private @Nullable String toTime;

    @Option(names = "--dry-run", description = "Show what a backup would restore, without creating the topic.")
    private boolean dryRun;

    private Optional<Long> toTimeMs = Optional.empty();

    private boolean isFromBackup() {
        return backup || url != null || toTime != null;
    }

    @Override
    protected void checkUsage() {
        if (isFromBackup() && (id != null || force))
            throw usage("--id and --force apply only to the trash, not to a backup");
        if (!isFromBackup() && dryRun) throw usage("--dry-run needs --backup, --from or --to-time");
        try {
            toTimeMs = Optional.ofNullable(toTime).map(text -> RedriveFilter.timeMs(text, Instant.now()));
        } catch (Failure e) {
            throw new ParameterException(spec.commandLine(), "--to-time: " + e.getMessage(), e);
        }
    }

    private int restoreFromBackup() {
        var request = new RestoreRequest.RestoreFromBackup(
                name, newName == null ? name : newName, Optional.ofNullable(url), toTimeMs, configs, dryRun);
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties(), BACKUP_TIMEOUT_MS)) {
            RestoreReport report = client.send(RestoreRequest.extension(), request);
            output.show(report, out -> {
                ReportText.print(report, out);
                if (dryRun) out.println("\nDry run: nothing was changed.");
            });
        }
        return 0;
    }

    @Override
    protected int run(Admin admin) {
        if (isFromBackup()) return restoreFromBackup();
        var request = new RestoreFromTrash(
                name, Optional.ofNullable(id).map(TrashClient::id), Optional.ofNullable(newName), configs, force);
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties())) {
            RestoredTopic restored = new TrashClient(client).restore(request);
            output.show(
                    restored,
                    new Table("TOPIC", "ID", "PARTITIONS", "SIZE", "STATUS")
                            .row(
                                    restored.topic(),
                                    restored.id(),
                                    restored.partitions(),
                                    TopicTrash.size(restored.sizeBytes()),
                                    "restored")::print);
            restored.warnings().forEach(output::warn);
        }
        return 0;
    }
}
