package io.chronik.cli.topic;

import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Table;
import io.chronik.protocol.DurationText;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.trash.TrashClient;
import io.chronik.protocol.trash.TrashResponse.TrashContents;
import io.chronik.protocol.trash.TrashResponse.TrashEntry;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;

/// `chronik topic trash`.
@Command(
        name = "trash",
        description = "List the deleted topics that can be restored.",
        footer = {"", "Examples:", "  chronik topic trash", "  chronik topic trash -o json"})
final class TopicTrash extends ClientCommand {
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB");

    @Override
    protected int run(Admin admin) {
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties())) {
            TrashContents trash = new TrashClient(client).list();
            output.show(trash.topics(), table(trash.topics(), System.currentTimeMillis())::print);
            trash.status().disabledReason().ifPresent(output::warn);
            if (!trash.missingNodes().isEmpty()) {
                output.warn("the sizes leave out the nodes " + trash.missingNodes() + ", which did not respond");
            }
        }
        return 0;
    }

    private static Table table(List<TrashEntry> topics, long nowMs) {
        Table table = new Table("TOPIC", "ID", "PARTITIONS", "SIZE", "DELETED", "EXPIRES-IN", "LOST-PARTITIONS");
        for (TrashEntry topic : topics) {
            table.row(
                    topic.topic(),
                    topic.id(),
                    topic.partitions(),
                    size(topic.sizeBytes()),
                    Instant.ofEpochMilli(topic.deletedMs()).truncatedTo(ChronoUnit.SECONDS),
                    DurationText.text(Duration.ofMillis(Math.max(0, topic.expiresMs() - nowMs))),
                    topic.lostPartitions());
        }
        return table;
    }

    /// One word, such as `1.5MB`.
    static String size(long bytes) {
        int power = Math.min(UNITS.size() - 1, (Long.toString(bytes).length() - 1) / 3);
        return power == 0
                ? bytes + UNITS.getFirst()
                : String.format(Locale.ROOT, "%.1f%s", bytes / Math.pow(1_000, power), UNITS.get(power));
    }
}
