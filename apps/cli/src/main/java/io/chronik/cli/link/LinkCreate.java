package io.chronik.cli.link;

import io.chronik.admin.link.LinkAlteration;
import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkPlan;
import io.chronik.admin.link.LinkSpec;
import io.chronik.admin.link.SourceProperties;
import io.chronik.admin.link.Synced;
import io.chronik.commands.output.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik link create`.
@Command(
        name = "create",
        description = {
            "Start mirroring topics from another cluster.",
            "Records keep their offsets. Settings, new partitions and topics, group offsets, ACLs and quotas follow."
                    + " The mirrors are read-only until you promote them."
        },
        footer = {
            "",
            "Examples:",
            "  chronik link create old --source kafka-1:9092 --dry-run",
            "  chronik link create old --source kafka-1:9092 --topics 'orders.*' --throttle 50MB",
            "  chronik link create old --source kafka-1:9093 --source-config source.properties",
        })
final class LinkCreate extends LinkClientCommand {
    private static final String NO_SOURCE = "missing --source HOST:PORT, the address of the cluster to mirror";

    @Parameters(paramLabel = "NAME", description = "The name of the new link.")
    private String name = "";

    @Mixin
    private final LinkOptions options = new LinkOptions();

    @Option(
            names = "--dry-run",
            description = "Check the source, and list what would be mirrored and what would not carry over.")
    private boolean dryRun;

    @Override
    protected void checkUsage() {
        if (!options.hasSource()) throw usage(NO_SOURCE);
    }

    @Override
    int run(LinkClient links) {
        LinkAlteration given = options.given(output);
        LinkSpec spec = new LinkSpec(
                given.source().orElseThrow(() -> usage(NO_SOURCE)),
                given.properties().orElseGet(() -> new SourceProperties(Map.of())),
                given.topics().orElse(List.of()),
                given.excludedTopics().orElse(List.of()),
                given.throttleBytesPerSecond().orElse(0L),
                given.synced().orElseGet(() -> Set.of(Synced.values())));
        LinkPlan plan = dryRun ? links.dryRun(name, spec) : links.create(name, spec);
        output.show(plan, out -> print(plan, out));
        return 0;
    }

    private void print(LinkPlan plan, PrintWriter out) {
        Table topics = new Table("TOPIC", "PARTITIONS", "REPLICAS", "STATUS");
        String status = dryRun ? "would be mirrored" : "mirroring";
        plan.topics()
                .forEach(topic -> topics.row(topic.topic(), topic.partitions(), topic.replicationFactor(), status));
        plan.skippedTopics().forEach(topic -> topics.row(topic.topic(), null, null, "skipped: " + topic.cause()));
        topics.print(out);
        if (!plan.notes().isEmpty()) {
            out.println();
            out.println("Does not carry over:");
            for (LinkPlan.Note note : plan.notes()) {
                LinkText.line(out, "  " + note.kind() + (note.subject().isEmpty() ? "" : " " + note.subject()));
                LinkText.line(out, "    " + note.text());
            }
        }
        out.println();
        String copied = LinkText.count(plan.topics().size(), "topic") + ", " + LinkText.count(plan.groups(), "group")
                + ", " + LinkText.count(plan.acls(), "ACL") + " and " + LinkText.count(plan.quotas(), "quota");
        LinkText.line(
                out,
                dryRun
                        ? "Dry run: link " + name + " would copy " + copied + ". Nothing was changed."
                        : "Link " + name + " copies " + copied + ". Watch it with: chronik link status " + name);
    }
}
