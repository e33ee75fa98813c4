package io.chronik.iceberg.cli;

import io.chronik.iceberg.message.IcebergRequest;
import io.chronik.iceberg.message.IcebergTables;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `chronik iceberg resume`.
@Command(
        name = "resume",
        description = {
            "Let a stopped Iceberg table keep its rows and continue with its topic's present log.",
            "Use it after the topic was truncated or created again, or a table in the mode latest has missed records."
                    + " It first shows where each partition continues. Needs DELETE on the topic."
        },
        footer = {
            "",
            "Examples:",
            "  chronik iceberg resume orders --dry-run",
            "  chronik iceberg resume orders --offset 0=1500 --yes"
        })
final class IcebergResume extends TableChangeCommand {
    @Option(
            names = "--offset",
            paramLabel = "PARTITION=OFFSET",
            description = "Continue this partition at this offset. Repeatable.")
    private Map<Integer, Long> offsets = new TreeMap<>();

    @Option(names = "--dry-run", description = "Only show what would happen.")
    private boolean dryRun;

    @Override
    public Integer call() {
        IcebergTables plan = send(new IcebergRequest.ResumeTable(table, offsets, true));
        if (plan.warnings().isEmpty()) {
            output.show(plan, out -> out.println("Nothing to resume: the log continues the table " + table + "."));
        } else if (dryRun) {
            output.show(plan, out -> plan.warnings().forEach(out::println));
        } else {
            plan.warnings().forEach(output::warn);
            confirm("Resume the table " + table + "? It keeps its rows.", "nothing was changed");
            IcebergTables done = send(new IcebergRequest.ResumeTable(table, offsets, false));
            done.warnings().stream()
                    .filter(effect -> !plan.warnings().contains(effect))
                    .forEach(output::warn);
            output.show(done, out -> out.println("Resumed the table " + table + "."));
        }
        return 0;
    }
}
