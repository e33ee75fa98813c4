package io.chronik.cli.cluster;

import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Table;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.scrub.LostRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;

/// `chronik cluster losses`.
@Command(
        name = "losses",
        description = {
            "List the events that may have lost acknowledged records, and what followed from them.",
            "Those are restores, recoveries, forced promotions, unclean elections, and skips of damaged records."
        },
        footer = {"", "Examples:", "  chronik cluster losses", "  chronik cluster losses -o json"})
final class LossesCommand extends ClientCommand {
    private static final Duration NOTED_FOR = Duration.ofDays(7);
    private static final int NOTE_TIMEOUT_MS = 2_000;

    @Override
    protected int run(Admin admin) {
        try (ExtensionClient cluster = new ExtensionClient(connection.clientProperties())) {
            LostRecords lost = cluster.send(LostRecords.EXTENSION, new LostRecords.Request(0));
            output.show(lost, out -> {
                if (lost.events().isEmpty()) {
                    out.println("No loss is recorded.");
                    return;
                }
                Table table = new Table("TIME", "CAUSE", "TOPIC", "PARTITION", "EFFECT");
                for (LostRecords.Event event : lost.events()) {
                    table.row(
                            timeOf(event),
                            event.cause(),
                            event.topic().orElse("-"),
                            event.partition().map(String::valueOf).orElse("-"),
                            event.effect());
                }
                table.print(out);
            });
        }
        return 0;
    }

    /// A note for the health report, which must not fail for this.
    static Optional<String> note(Map<String, Object> properties, long nowMs) {
        List<LostRecords.Event> events;
        try (ExtensionClient cluster = new ExtensionClient(properties, NOTE_TIMEOUT_MS)) {
            events = cluster.send(LostRecords.EXTENSION, new LostRecords.Request(nowMs - NOTED_FOR.toMillis()))
                    .events();
        } catch (Failure unavailable) {
            return Optional.empty();
        }
        if (events.isEmpty()) return Optional.empty();
        LostRecords.Event last = events.getLast();
        return Optional.of("Records may have been lost in the " + last.cause()
                + last.topic()
                        .map(topic -> " of " + topic + "-" + last.partition().orElseThrow())
                        .orElse("")
                + " at " + timeOf(last) + (events.size() > 1 ? ", and in " + (events.size() - 1) + " more" : "")
                + ". See `chronik cluster losses`.");
    }

    private static String timeOf(LostRecords.Event event) {
        return Instant.ofEpochSecond(event.timeMs() / 1_000).toString();
    }
}
