package io.chronik.cli.backup;

import io.chronik.admin.backup.BackupStatus;
import io.chronik.commands.output.Fields;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.Table;
import io.chronik.protocol.DurationText;
import io.chronik.protocol.balancing.ByteSize;
import io.chronik.tiers.backup.verify.BackupVerification;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Prints the results of the `backup` commands.
final class BackupText {
    private static final int WIDTH = 16;

    private BackupText() {}

    static void print(BackupStatus status, PrintWriter out) {
        Fields fields = new Fields(out, WIDTH);
        fields.print("STORE", status.url());
        fields.print("CLUSTER", status.clusterId());
        fields.print("RECOVERY POINT", time(status.recoveryPointMs(), status.nowMs()));
        if (status.intervalMs() >= 0)
            fields.print("INTERVAL", DurationText.text(Duration.ofMillis(status.intervalMs())));
        fields.print("NEWEST POINT", time(status.pointMs(), status.nowMs()));
        fields.print("POINTS", status.points());
        fields.print("TOPICS", status.topics());
        fields.print("PARTITIONS", status.partitions());
        fields.print("SIZE", ByteSize.text(status.sizeBytes()));
        fields.print("SECRETS", status.secrets());
        if (status.problems().isEmpty()) return;
        if (!status.oldest().isEmpty()) {
            Table oldest = new Table("TOPIC", "PARTITION", "COMPLETE UP TO");
            status.oldest()
                    .forEach(one -> oldest.row(one.topic(), one.partition(), time(one.completeMs(), status.nowMs())));
            out.println();
            oldest.print(out);
        }
        out.println();
        status.problems().forEach(problem -> out.println("problem: " + OneLine.of(problem)));
    }

    static void print(BackupVerification result, long nowMs, PrintWriter out) {
        Fields fields = new Fields(out, WIDTH);
        fields.print("STORE", result.url());
        fields.print("CLUSTER", result.clusterId());
        fields.print("RECOVERY POINT", time(result.recoveryPointMs(), nowMs));
        fields.print("PARTITIONS", result.partitions());
        fields.print("SEGMENTS", result.segments());
        fields.print("RECORDS", result.records());
        fields.print("SIZE", ByteSize.text(result.sizeBytes()));
        out.println();
        for (BackupVerification.Problem problem : result.problems()) {
            out.println(OneLine.of(
                    problem.kind() + " " + problem.topic() + "-" + problem.partition() + " " + problem.object()));
            out.println("  " + OneLine.of(problem.reason()));
        }
        result.notes().forEach(note -> out.println("note: " + OneLine.of(note)));
        int count = result.problems().size();
        out.println(
                result.intact()
                        ? "The backup is intact."
                        : count + (count == 1 ? " object" : " objects") + " cannot be restored.");
    }

    /// What a backup is waiting for.
    static String progress(BackupStatus status) {
        if (!status.problems().isEmpty()) return "waiting: " + OneLine.of(String.join("; ", status.problems()));
        if (!status.objectIssues().isEmpty()) return "checking the stored objects";
        return "copying; partitions with an open transaction wait for its end";
    }

    private static String time(long timeMs, long nowMs) {
        if (timeMs < 0) return "none";
        return Instant.ofEpochMilli(timeMs).truncatedTo(ChronoUnit.SECONDS) + " ("
                + DurationText.text(Duration.ofMillis(Math.max(0, nowMs - timeMs))) + " ago)";
    }
}
