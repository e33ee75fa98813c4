package io.chronik.cli.restore;

import io.chronik.admin.restore.RestoreReport;
import io.chronik.commands.output.Fields;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.Table;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Prints a [RestoreReport] for people.
public final class ReportText {
    private static final int NAME_WIDTH = 18;

    private ReportText() {}

    public static void print(RestoreReport report, PrintWriter out) {
        if (report.cluster().isEmpty() && report.topics().isEmpty()) {
            out.println("Nothing in this cluster was restored from a backup.");
            return;
        }
        report.cluster().ifPresent(cluster -> {
            Fields fields = new Fields(out, NAME_WIDTH);
            fields.print("Restored from", cluster.url());
            fields.print("Source cluster", cluster.sourceClusterId());
            fields.print("Recovery point", time(cluster.recoveryPointMs()));
            fields.print("Restored at", time(cluster.restoredMs()));
            out.println();
        });
        Table table = new Table("TOPIC", "PARTITION", "START", "END", "RECOVERY-POINT", "STATUS", "CUT-TRANSACTIONS");
        for (RestoreReport.Topic topic : report.topics()) {
            for (RestoreReport.Partition partition : topic.partitions()) {
                table.row(
                        topic.name(),
                        partition.partition(),
                        partition.startOffset(),
                        partition.endOffset(),
                        time(partition.recoveryPointMs()),
                        partition.loading() ? "downloading" : "restored",
                        partition.cutTransactions().stream()
                                .map(cut -> "producer:" + cut.producerId() + "@" + cut.firstOffset())
                                .collect(Collectors.joining(",")));
            }
        }
        table.hideIfEmpty("CUT-TRANSACTIONS").print(out);
        List<String> notes = new ArrayList<>(
                report.cluster().map(RestoreReport.Cluster::notes).orElse(List.of()));
        report.topics().forEach(topic -> topic.notes().forEach(note -> notes.add(topic.name() + ": " + note)));
        if (!notes.isEmpty()) out.println();
        notes.forEach(note -> out.println(OneLine.of(note)));
    }

    private static String time(long timeMs) {
        return timeMs < 0
                ? "none"
                : Instant.ofEpochMilli(timeMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
