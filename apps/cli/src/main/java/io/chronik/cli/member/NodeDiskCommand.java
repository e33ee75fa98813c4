package io.chronik.cli.member;

import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Table;
import io.chronik.protocol.DurationText;
import io.chronik.protocol.balancing.ByteSize;
import io.chronik.protocol.disk.DiskRequest;
import io.chronik.protocol.disk.DiskStatus;
import io.chronik.protocol.disk.DiskStatus.Disk;
import io.chronik.protocol.disk.DiskStatus.Forecast;
import io.chronik.protocol.disk.DiskStatus.Use;
import io.chronik.protocol.extension.ExtensionClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik node disk`.
@Command(
        name = "disk",
        description = {
            "Show what takes each node's disk, what would go next, and when it will be full.",
            "Exits with 1 if a node does not report."
        },
        footer = {"", "Examples:", "  chronik node disk", "  chronik node disk 3 -o json"})
final class NodeDiskCommand extends ClientCommand {
    @Parameters(paramLabel = "NODE", arity = "0..1", description = "The id of a node (default: all nodes).")
    private @Nullable Integer node;

    @Override
    protected int run(Admin admin) {
        DiskStatus status;
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties())) {
            status = client.send(DiskRequest.extension(), new DiskRequest(Optional.ofNullable(node)));
        }
        output.show(status, out -> {
            printSummary(status, out);
            status.nodes().forEach(disk -> printDetails(disk, out));
        });
        status.missingNodes()
                .forEach(each -> output.warn("node " + each.node() + " " + each.reason() + ", so it has no report"));
        return status.missingNodes().isEmpty() ? 0 : 1;
    }

    private static void printSummary(DiskStatus status, PrintWriter out) {
        Table table = new Table("NODE", "SIZE", "FREE", "WRITABLE", "FULL-IN");
        for (Disk disk : status.nodes()) {
            table.row(
                    disk.node(),
                    size(disk.sizeBytes()),
                    size(disk.freeBytes()),
                    size(disk.writableBytes()),
                    disk.writableBytes() == 0
                            ? "now"
                            : disk.forecast()
                                    .map(forecast -> span(forecast.fullInMs()) + (forecast.firm() ? "" : "?"))
                                    .orElse(null));
        }
        status.missingNodes().forEach(each -> table.row(each.node(), null, null, null, "unknown"));
        table.print(out);
    }

    private static void printDetails(Disk disk, PrintWriter out) {
        out.println();
        Table table = new Table("ON NODE " + disk.node(), "SIZE", "CAN-GO").hideIfEmpty("CAN-GO");
        table.row("logs", size(disk.logsBytes()), null);
        disk.largestTopics().forEach(each -> table.row("  topic " + each.topic(), size(each.sizeBytes()), null));
        disk.uses().stream().filter(Use::partOfLogs).forEach(use -> addUse(table, "  of all logs, ", use));
        disk.uses().stream().filter(use -> !use.partOfLogs()).forEach(use -> addUse(table, "", use));
        table.row("journal, metadata and other data", size(disk.otherDataBytes()), null);
        table.row("other programs and overhead", size(disk.otherProgramsBytes()), null);
        table.print(out);
        out.println("Next to go: "
                + disk.next()
                        .map(next -> next.description() + " (" + size(next.sizeBytes()) + "), when less than "
                                + size(next.belowFreeBytes()) + " is free")
                        .orElse("nothing"));
        disk.waiting()
                .forEach(each ->
                        out.println("Waiting: " + each.task() + " needs " + size(each.neededBytes()) + " more"));
        out.println("Forecast: "
                + (disk.writableBytes() == 0
                        ? "full now, so producers are rejected"
                        : disk.forecast().map(NodeDiskCommand::text).orElse("no steady growth")));
    }

    private static void addUse(Table table, String prefix, Use use) {
        if (use.sizeBytes() > 0 || use.yieldableBytes() > 0)
            table.row(prefix + use.description(), size(use.sizeBytes()), size(use.yieldableBytes()));
    }

    private static String text(Forecast forecast) {
        return "full in " + span(forecast.fullInMs()) + " at " + size(forecast.bytesPerSecond())
                + "/s, the rate of the last " + span(forecast.observedMs())
                + (forecast.firm() ? "" : " (too short to rely on)");
    }

    /// One word, so that the tables' columns can be split.
    private static String size(long bytes) {
        return ByteSize.text(bytes).replace(" ", "");
    }

    private static String span(long ms) {
        return DurationText.text(Duration.ofMillis(ms));
    }
}
