package io.chronik.cli.topic;

import io.chronik.admin.extension.ExtensionClient;
import io.chronik.admin.trash.TrashClient;
import io.chronik.admin.trash.TrashRequest.RestoreFromTrash;
import io.chronik.admin.trash.TrashResponse.RestoredTopic;
import io.chronik.cli.client.ClientCommand;
import io.chronik.cli.output.Table;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik topic restore`.
@Command(
        name = "restore",
        aliases = "undelete",
        description = {
            "Restore a deleted topic from the trash.",
            "Brings back its records, its settings and the offsets of consumer groups."
        },
        footer = {
            "",
            "Examples:",
            "  chronik topic restore orders",
            "  chronik topic restore orders --as orders-old",
            "  chronik topic restore orders -c retention.ms=-1",
        })
final class TopicRestore extends ClientCommand {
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

    @Override
    protected int run(Admin admin) {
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
