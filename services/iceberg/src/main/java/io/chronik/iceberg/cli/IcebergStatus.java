package io.chronik.iceberg.cli;

import io.chronik.commands.client.ConnectedCommand;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.Table;
import io.chronik.iceberg.message.IcebergRequest;
import io.chronik.iceberg.message.IcebergTables;
import io.chronik.iceberg.message.TableStatus;
import io.chronik.protocol.balancing.ByteSize;
import io.chronik.protocol.extension.ExtensionClient;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik iceberg status`.
@Command(
        name = "status",
        description = {
            "Show the state, size and lag of Iceberg tables.",
            "LAG counts the committed offsets that a table lacks, ERRORS the records that were written with an _error,"
                    + " and MISSED the offsets that were deleted, compacted or skipped before the table had them."
        },
        footer = {"", "Examples:", "  chronik iceberg status", "  chronik iceberg status orders -o json"})
final class IcebergStatus extends ConnectedCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "TABLE",
            description = "Show only this table, or those of this topic, with the location of the files.")
    private @Nullable String name;

    @Override
    public Integer call() {
        try (ExtensionClient cluster = new ExtensionClient(connection.clientProperties())) {
            IcebergTables status = cluster.send(
                    IcebergRequest.EXTENSION, new IcebergRequest.DescribeTables(Optional.ofNullable(name)));
            output.show(status, out -> print(status, out));
            status.warnings().forEach(output::warn);
            return 0;
        }
    }

    private void print(IcebergTables status, PrintWriter out) {
        if (status.tables().isEmpty() && status.warnings().isEmpty()) {
            out.println("There are no Iceberg tables. The topic setting chronik.iceberg.enable=true creates one.");
            return;
        }
        summary(status.tables()).print(out);
        List<String> remarks = new ArrayList<>();
        for (TableStatus each : status.tables()) {
            each.problem().ifPresent(problem -> remarks.add(each.table() + " is " + each.state() + ": " + problem));
            each.notes().forEach(note -> remarks.add(each.table() + ": " + note));
            if (name != null) each.location().ifPresent(url -> remarks.add(each.table() + " is stored in " + url));
        }
        if (!remarks.isEmpty()) out.println();
        remarks.forEach(remark -> out.println(OneLine.of(remark)));
    }

    private static Table summary(List<TableStatus> tables) {
        Table summary = new Table(
                "TABLE",
                "TOPIC",
                "MODE",
                "STATE",
                "ROWS",
                "SIZE",
                "FILES",
                "SNAPSHOTS",
                "LAG",
                "LAST-COMMIT",
                "ERRORS",
                "MISSED");
        for (TableStatus each : tables) {
            summary.row(
                    each.table(),
                    each.topic(),
                    each.mode(),
                    each.state(),
                    each.rows(),
                    ByteSize.text(each.bytes()).replace(" ", ""),
                    each.files(),
                    each.snapshots(),
                    each.lagOffsets().orElse(null),
                    each.lastCommitMs()
                            .map(ms -> Instant.ofEpochSecond(ms / 1000))
                            .orElse(null),
                    unlessZero(each.errorRecords()),
                    unlessZero(each.missedOffsets()));
        }
        return summary.hideIfEmpty("ERRORS", "MISSED");
    }

    private static String unlessZero(long count) {
        return count == 0 ? "" : Long.toString(count);
    }
}
