package io.chronik.cli.topic;

import io.chronik.admin.cluster.TopicDetails;
import io.chronik.cli.storage.StorageTables;
import io.chronik.commands.output.Table;
import io.chronik.protocol.balancing.ByteSize;
import io.chronik.protocol.holds.TopicHolds;
import java.io.PrintWriter;
import java.time.Instant;

/// The text output of `chronik topic describe`.
final class TopicText {
    private TopicText() {}

    static void print(TopicDetails topic, PrintWriter out, TopicDescribe.Sections sections) {
        TopicDetails.Summary summary = topic.summary();
        if (sections.summary()) {
            heading(out, "SUMMARY");
            new Table("NAME", "ID", "INTERNAL", "PARTITIONS", "REPLICAS")
                    .row(summary.name(), summary.id(), summary.internal(), summary.partitions(), summary.replicas())
                    .print(out);
            topic.mirror()
                    .ifPresent(
                            mirror -> out.println("This topic is a read-only mirror of link " + mirror.text() + "."));
            out.println();
        }
        if (sections.configs()) {
            heading(out, "CONFIGS");
            Table table = new Table("KEY", "VALUE", "SOURCE");
            topic.configs().forEach(config -> table.row(config.key(), config.value(), config.source()));
            table.print(out);
            out.println();
        }
        if (sections.partitions()) {
            heading(out, "PARTITIONS");
            Table table = new Table("PARTITION", "LEADER", "REPLICAS", "ISR", "LOG-START-OFFSET", "HIGH-WATERMARK");
            topic.partitions()
                    .forEach(p -> table.row(
                            p.partition(),
                            p.leader() == null ? "none" : p.leader(),
                            p.replicas(),
                            p.isr(),
                            p.logStartOffset(),
                            p.highWatermark()));
            table.print(out);
            out.println();
            topic.storage().ifPresent(storage -> {
                heading(out, "TIERS");
                StorageTables.partitions(storage).print(out);
                out.println();
            });
            topic.held().ifPresent(held -> print(held, out));
        }
    }

    private static void print(TopicHolds held, PrintWriter out) {
        heading(out, "HOLDS");
        Table table = new Table("PARTITION", "HELD-FOR", "HOLDER", "FROM-OFFSET", "SIZE", "EXPIRED", "UNTIL");
        for (TopicHolds.HeldRecords hold : held.holds()) {
            table.row(
                    hold.partition(),
                    hold.kind(),
                    hold.holder().isEmpty() ? "-" : hold.holder(),
                    hold.fromOffset(),
                    ByteSize.text(hold.sizeBytes()),
                    ByteSize.text(hold.expiredBytes()),
                    hold.untilMs()
                            .map(ms -> Instant.ofEpochSecond(ms / 1_000).toString())
                            .orElse("-"));
        }
        table.print(out);
        if (!held.silentPartitions().isEmpty())
            out.println("No leader has reported the holds of partitions " + held.silentPartitions() + ".");
        out.println();
    }

    private static void heading(PrintWriter out, String name) {
        out.println(name);
        out.println("=".repeat(name.length()));
    }
}
