package io.chronik.cli.link;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkStatus;
import io.chronik.admin.link.StateDifference;
import io.chronik.admin.link.TopicPatterns;
import io.chronik.admin.link.verify.ClusterReader;
import io.chronik.admin.link.verify.DirectReader;
import io.chronik.admin.link.verify.LinkVerifier;
import io.chronik.admin.link.verify.RelayedReader;
import io.chronik.admin.link.verify.SourceRead;
import io.chronik.admin.link.verify.Verification;
import io.chronik.commands.client.Converters;
import io.chronik.commands.output.Table;
import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.link.MirrorRules;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.extension.ExtensionClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik link verify`.
@Command(
        name = "verify",
        description = {
            "Compare the mirrors with their source.",
            "Compares offsets, each record's key, value, headers and timestamp, which records are aborted, settings, group"
                    + " offsets, ACLs and quotas, and names the users, schemas and other state that a link does not"
                    + " copy. It reads all records on both sides, the source through a node and without the"
                    + " link's throttle. The exit code is 1 if there is a difference that lag, retention and"
                    + " compaction do not explain."
        },
        footer = {"", "Examples:", "  chronik link verify old", "  chronik link verify old --topics orders -o json"})
final class LinkVerify extends LinkClientCommand {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
    private static final int MAX_PRINTED_DIFFERENCES = 20;

    @Parameters(paramLabel = "LINK", description = "The link.")
    private String name = "";

    @Mixin
    private final TopicsOption topics = new TopicsOption();

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "20s",
            converter = Converters.ToDuration.class,
            description = "How long settings and group offsets may take to follow (default: ${DEFAULT-VALUE}).")
    private Duration patience = Duration.ZERO;

    @Override
    int run(LinkClient links) {
        TopicPatterns selected = new TopicPatterns(topics.patterns());
        LinkStatus status = links.status(name);
        if (status.topics().stream().noneMatch(topic -> selected.selects(topic.topic())))
            throw new Failure("link " + name + " has no such topics to verify; see `chronik link status " + name + "`");
        Verification result = verify(status, selected);
        output.show(result, out -> print(result, out));
        if (result.ok()) return 0;
        output.warn("link " + name + " differs from its source, first in "
                + result.differences().stream()
                        .map(Verification.Difference::text)
                        .findFirst()
                        .orElseGet(() -> "its "
                                + StateDifference.lacking(result.state().stream()
                                                .filter(each -> each.level() == StateDifference.Level.DIFFERS)
                                                .toList())
                                        .getFirst()));
        return 1;
    }

    private Verification verify(LinkStatus status, TopicPatterns selected) {
        Map<String, Object> properties = connection.clientProperties();
        try (Admin admin = Admin.create(properties);
                NodeClient nodes = new NodeClient(properties);
                ExtensionClient relay = new ExtensionClient(properties)) {
            ClusterReader mirror = DirectReader.ofMirror(admin, nodes);
            ClusterReader source = new RelayedReader(name, read -> relay.send(SourceRead.extension(), read));
            long startNs = System.nanoTime();
            return new LinkVerifier(source, mirror, LinkVerify::isCopied, () -> awaitSync(startNs))
                    .verify(status, selected::selects, () -> compareState(relay));
        }
    }

    private List<StateDifference> compareState(ExtensionClient relay) {
        try {
            return ((SourceRead.StateResult) relay.send(SourceRead.extension(), new SourceRead.CompareState(name)))
                    .differences();
        } catch (Failure e) {
            if (!(e.getCause() instanceof InvalidRequestException)) throw e;
            return List.of(new StateDifference(
                    StateDifference.Level.MISSING,
                    "ACLs, users and schemas",
                    "Not compared: the node runs an earlier release."));
        }
    }

    private static boolean isCopied(String setting) {
        return MirrorRules.isFollowed(setting)
                && new KafkaConfigCatalog()
                        .find(ConfigResource.Type.TOPIC, setting)
                        .filter(ConfigKey::honoured)
                        .isPresent();
    }

    private boolean awaitSync(long startNs) {
        if (Duration.ofNanos(System.nanoTime() - startNs).compareTo(patience) >= 0) return false;
        LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
        return true;
    }

    private static void print(Verification result, PrintWriter out) {
        Table table = new Table("TOPIC", "RESULT", "EQUAL-RECORDS", "LAG", "DELETED", "COMPACTED");
        for (Verification.Topic topic : result.topics()) {
            table.row(
                    topic.topic(),
                    topic.ok() ? "ok" : "differs",
                    topic.equalRecords(),
                    topic.lagRecords(),
                    topic.deletedRecords(),
                    topic.compactedRecords());
        }
        table.print(out);
        out.println();
        printTolerated(result, out);
        result.notes().forEach(note -> LinkText.line(out, note));
        result.state().forEach(difference -> LinkText.line(out, difference.describe()));
        result.differences().stream()
                .limit(MAX_PRINTED_DIFFERENCES)
                .forEach(difference -> LinkText.line(out, "Difference in " + difference.text()));
        int more = result.differences().size() - MAX_PRINTED_DIFFERENCES;
        if (more > 0) out.println("... and " + more + " more; -o json lists them all.");
        if (!result.ok()) return;
        String compared =
                LinkText.count(result.topics().size(), "topic") + " and " + LinkText.count(result.groups(), "group");
        List<String> lacking = StateDifference.lacking(result.state());
        out.println("No differences in " + compared + "."
                + (lacking.isEmpty() ? "" : " Before a promotion, see above for: " + String.join(", ", lacking) + "."));
    }

    private static void printTolerated(Verification result, PrintWriter out) {
        if (result.topics().stream().anyMatch(topic -> topic.lagRecords() > 0))
            out.println("LAG: offsets that have not been copied, and so were not compared.");
        if (result.topics().stream().anyMatch(topic -> topic.deletedRecords() > 0))
            out.println("DELETED: records that retention or DeleteRecords has removed from one side only.");
        if (result.topics().stream().anyMatch(topic -> topic.compactedRecords() > 0))
            out.println("COMPACTED: records that compaction has removed from one side only.");
    }
}
