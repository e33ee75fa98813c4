package io.chronik.cli.link;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkStatus;
import io.chronik.commands.output.Fields;
import io.chronik.commands.output.Table;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik link status`.
@Command(
        name = "status",
        aliases = "describe",
        description = {
            "Show the state and lag of a link and its topics.",
            "Lag is given in records and in seconds. A topic that has stopped shows the cause."
        },
        footer = {"", "Examples:", "  chronik link status", "  chronik link status old --partitions"})
final class LinkDescribe extends LinkClientCommand {
    @Parameters(paramLabel = "LINK", arity = "0..1", description = "The link (default: all links).")
    private @Nullable String name;

    @Option(
            names = {"-p", "--partitions"},
            description = "Also show each partition.")
    private boolean showsPartitions;

    @Override
    int run(LinkClient links) {
        if (name != null) {
            LinkStatus status = links.status(name);
            output.show(status, out -> print(status, out));
            return 0;
        }
        List<LinkStatus> all =
                links.list().stream().map(link -> links.status(link.name())).toList();
        output.show(all, out -> {
            if (all.isEmpty()) out.println("There are no links. Create one with `chronik link create`.");
            for (int i = 0; i < all.size(); i++) {
                if (i > 0) out.println();
                print(all.get(i), out);
            }
        });
        return 0;
    }

    private void print(LinkStatus status, PrintWriter out) {
        LinkText.print(status.link(), out);
        Fields fields = new Fields(out, LinkText.FIELD_WIDTH);
        fields.print("LAG-RECORDS", LinkText.records(status.lagRecords()));
        fields.print("LAG-SECONDS", LinkText.seconds(status.lagSeconds()));
        out.println();
        topics(status).print(out);
        if (!showsPartitions) return;
        out.println();
        partitions(status).print(out);
    }

    private static Table topics(LinkStatus status) {
        Table table = new Table("TOPIC", "STATE", "LAG-RECORDS", "LAG-SECONDS", "CAUSE").hideIfEmpty("CAUSE");
        for (LinkStatus.Topic topic : status.topics()) {
            boolean hasLag = topic.promotion().isEmpty();
            table.row(
                    topic.topic(),
                    topic.state(),
                    hasLag ? LinkText.records(topic.lagRecords()) : null,
                    hasLag ? LinkText.seconds(topic.lagSeconds()) : null,
                    topic.cause()
                            .or(() -> topic.promotion().flatMap(PromotionText::losses))
                            .orElse(null));
        }
        return table;
    }

    private static Table partitions(LinkStatus status) {
        Table table = new Table(
                        "TOPIC",
                        "PARTITION",
                        "LEADER",
                        "END-OFFSET",
                        "SOURCE-END",
                        "LAG-RECORDS",
                        "LAG-SECONDS",
                        "CAUSE")
                .hideIfEmpty("CAUSE");
        for (LinkStatus.Topic topic : status.topics()) {
            for (LinkStatus.Partition partition : topic.partitions()) {
                table.row(
                        topic.topic(),
                        partition.partition(),
                        partition.leader().map(String::valueOf).orElse("none"),
                        LinkText.records(partition.endOffset()),
                        LinkText.records(partition.sourceEndOffset()),
                        LinkText.records(partition.lagRecords()),
                        LinkText.seconds(partition.lagSeconds()),
                        partition.cause().orElse(null));
            }
        }
        return table;
    }
}
