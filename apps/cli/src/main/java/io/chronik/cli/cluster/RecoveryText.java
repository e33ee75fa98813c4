package io.chronik.cli.cluster;

import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.Table;
import io.chronik.server.recovery.RecoveryReport;
import io.chronik.server.recovery.RecoveryReport.PartitionReport;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Prints the report of `chronik cluster recover` for people.
final class RecoveryText {
    private RecoveryText() {}

    static void print(Optional<RecoveryReport> report, PrintWriter out) {
        if (report.isPresent()) print(report.get(), out);
        else out.println("An interrupted recovery has only its last step left.");
        out.flush();
    }

    private static void print(RecoveryReport report, PrintWriter out) {
        out.println("CLUSTER     " + OneLine.of(report.clusterId()));
        out.println("SURVIVORS   " + ids(report.survivors()));
        out.println("LOST NODES  " + ids(report.lostNodes()));
        out.println();
        partitions(report).print(out);
        if (!report.transactions().isEmpty()) {
            Table table = new Table("OPEN TRANSACTION", "TOPIC", "PARTITION", "OFFSET", "OUTCOME");
            report.transactions()
                    .forEach(one -> table.row(
                            one.transactionalId().orElse("producer " + one.producerId()),
                            one.topic(),
                            one.partition(),
                            one.firstOffset(),
                            one.committed() ? "commit" : "abort"));
            out.println();
            table.print(out);
        }
        if (!report.groupOffsets().isEmpty()) {
            Table table = new Table("GROUP", "TOPIC", "PARTITION", "OFFSET", "MOVES BACK TO");
            report.groupOffsets()
                    .forEach(one ->
                            table.row(one.group(), one.topic(), one.partition(), one.fromOffset(), one.toOffset()));
            out.println();
            table.print(out);
        }
        out.println();
        report.warnings().forEach(warning -> out.println("- " + OneLine.of(warning)));
    }

    /// The partitions of an internal topic that survived in sync share one row.
    private static Table partitions(RecoveryReport report) {
        Table table = new Table("TOPIC", "PARTITION", "NODE", "START", "END", "STATUS", "MAY BE LOST");
        Map<String, Integer> internal = new TreeMap<>();
        for (PartitionReport one : report.partitions()) {
            if (one.internal() && one.status().equals("in-sync")) internal.merge(one.topic(), 1, Integer::sum);
            else
                table.row(
                        one.topic(),
                        one.partition(),
                        one.node(),
                        one.startOffset(),
                        one.endOffset(),
                        one.status(),
                        loss(one));
        }
        internal.forEach((topic, count) ->
                table.row(topic, "(" + count + ")", null, null, null, "in-sync", "nothing acknowledged"));
        return table;
    }

    private static String loss(PartitionReport partition) {
        return switch (partition.status()) {
            case "in-sync" -> "nothing acknowledged with acks=all";
            case "behind", "from-store" -> "offsets from " + partition.endOffset() + " on";
            case "damaged" -> "damaged ranges, and offsets from " + partition.endOffset() + " on";
            default -> "all records (they were on nodes " + ids(partition.formerReplicas()) + ")";
        };
    }

    private static String ids(List<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
