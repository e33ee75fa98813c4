package io.chronik.cli.group;

import io.chronik.admin.share.QueueCounts;
import io.chronik.admin.share.ShareGroupDetails;
import io.chronik.commands.output.Fields;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.Table;
import io.chronik.protocol.DurationText;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Prints a share group for people. Apache Kafka has no figures for most columns, and they are left out.
record ShareGroupText(ShareGroupDetails group, long nowMs, PrintWriter out) {
    private static final int MAX_HOLDS = 20;

    void print() {
        printSummary();
        printPartitions();
        printProblems();
        printMembers();
        printHolds();
    }

    private void printSummary() {
        Fields fields = new Fields(out, 16);
        fields.print("GROUP", group.group());
        fields.print("COORDINATOR", group.coordinatorId() + " (" + group.coordinator() + ")");
        fields.print("TYPE", group.type());
        fields.print("STATE", group.state());
        fields.print("MEMBERS", group.members());
        long unknown =
                group.partitions().stream().filter(row -> row.error() != null).count();
        String partial = unknown == 0
                ? ""
                : " (no figures for " + unknown + " of " + group.partitions().size() + " partitions)";
        fields.print("TOTAL-LAG", group.totalLag() + partial);
        QueueCounts records = group.records();
        if (records != null) {
            fields.print("WAITING", records.waiting());
            fields.print("IN-FLIGHT", records.inFlight());
            fields.print("BACKING-OFF", records.backingOff());
            fields.print("DELAYED", records.delayed());
            if (records.blockedByKey() > 0) fields.print("BLOCKED-BY-KEY", records.blockedByKey());
            if (records.deadLettering() > 0) fields.print("DEAD-LETTERING", records.deadLettering());
            fields.print("DEAD", records.dead());
            fields.print("OLDEST-AGE", age(group.lagSeconds()));
        }
        out.println();
    }

    private void printPartitions() {
        if (group.partitions().isEmpty()) return;
        Table table = new Table(
                "TOPIC",
                "PARTITION",
                "START-OFFSET",
                "LAG",
                "WAITING",
                "IN-FLIGHT",
                "BACKING-OFF",
                "DELAYED",
                "BLOCKED-BY-KEY",
                "DEAD-LETTERING",
                "DEAD",
                "OLDEST-AGE");
        table.hideIfEmpty("WAITING", "IN-FLIGHT", "BACKING-OFF", "DELAYED", "DEAD", "OLDEST-AGE");
        table.hideIfEmpty("BLOCKED-BY-KEY", "DEAD-LETTERING");
        for (ShareGroupDetails.Row row : group.partitions()) {
            table.row(
                    row.topic(),
                    row.partition(),
                    row.startOffset(),
                    row.lag(),
                    count(row, QueueCounts::waiting),
                    count(row, QueueCounts::inFlight),
                    count(row, QueueCounts::backingOff),
                    count(row, QueueCounts::delayed),
                    countIfAny(row, QueueCounts::blockedByKey),
                    countIfAny(row, QueueCounts::deadLettering),
                    count(row, QueueCounts::dead),
                    age(row.lagSeconds()));
        }
        table.print(out);
        out.println();
    }

    private static @Nullable Long count(ShareGroupDetails.Row row, ToLongFunction<QueueCounts> state) {
        QueueCounts records = row.records();
        return records == null ? null : Long.valueOf(state.applyAsLong(records));
    }

    /// Null if no partition has records in this state.
    private @Nullable Long countIfAny(ShareGroupDetails.Row row, ToLongFunction<QueueCounts> state) {
        QueueCounts total = group.records();
        return total == null || state.applyAsLong(total) == 0 ? null : count(row, state);
    }

    private static @Nullable String age(@Nullable Long seconds) {
        return seconds == null ? null : DurationText.text(Duration.ofSeconds(seconds));
    }

    private void printProblems() {
        List<String> lines = new ArrayList<>();
        for (ShareGroupDetails.Row row : group.partitions()) {
            String name = row.topic() + "-" + row.partition();
            if (row.error() != null) lines.add(name + " has no figures: " + row.error());
            if (row.stall() != null) lines.add(name + " is stalled: " + row.stall());
            row.notes().forEach(note -> lines.add(name + ": " + note));
        }
        lines.forEach(line -> out.println(OneLine.of(line)));
        if (!lines.isEmpty()) out.println();
    }

    private void printMembers() {
        if (group.consumers().isEmpty()) return;
        Table table = new Table("MEMBER-ID", "CLIENT-ID", "HOST", "ASSIGNMENT");
        for (ShareGroupDetails.Member member : group.consumers())
            table.row(member.memberId(), member.clientId(), member.host(), String.join(" ", member.assignment()));
        table.print(out);
        out.println();
    }

    private void printHolds() {
        Table table =
                new Table("TOPIC", "PARTITION", "OFFSETS", "DELIVERY", "HELD-BY", "CLIENT-ID", "HOST", "EXPIRES-IN");
        int count = 0;
        for (ShareGroupDetails.Row row : group.partitions()) {
            for (ShareGroupDetails.Hold hold : row.holds()) {
                if (++count > MAX_HOLDS) continue;
                table.row(
                        row.topic(),
                        row.partition(),
                        hold.firstOffset() + (hold.lastOffset() == hold.firstOffset() ? "" : "-" + hold.lastOffset()),
                        hold.deliveryCount(),
                        hold.memberId(),
                        hold.clientId(),
                        hold.host(),
                        DurationText.text(Duration.ofMillis(Math.max(0, hold.expiresMs() - nowMs))));
            }
        }
        if (count == 0) return;
        table.print(out);
        if (count > MAX_HOLDS) out.println("... and " + (count - MAX_HOLDS) + " more; -o json lists them");
        out.println();
    }
}
