package io.chronik.cli.topic;

import io.chronik.admin.cluster.TopicDetails;
import io.chronik.admin.link.MirrorOf;
import io.chronik.commands.client.ClientCommand;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.protocol.NotFound;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik topic describe`.
@Command(
        name = "describe",
        description = {
            "Describe topics.",
            "Prints a summary, the settings and their sources, and each partition's leader, in-sync replicas"
                    + " (ISR) and offsets."
        },
        footer = {
            "",
            "Examples:",
            "  chronik topic describe orders",
            "  chronik topic describe orders --partitions-only",
            "  chronik topic describe --regex 'orders.*' -o json",
        })
final class TopicDescribe extends ClientCommand {
    /// The parts of the text to print.
    record Sections(boolean summary, boolean configs, boolean partitions) {}

    @Parameters(paramLabel = "TOPIC", arity = "1..*", description = "Topic names, or regular expressions with --regex.")
    private List<String> names = List.of();

    @Option(
            names = {"-r", "--regex"},
            description = "Treat each name as a regular expression that must match the whole topic name.")
    private boolean regex;

    @Option(
            names = {"-s", "--summary-only"},
            description = "Only print the summary. The three *-only options can be combined.")
    private boolean summaryOnly;

    @Option(
            names = {"-c", "--configs-only"},
            description = "Only print the settings.")
    private boolean configsOnly;

    @Option(
            names = {"-p", "--partitions-only"},
            description = "Only print the partitions.")
    private boolean partitionsOnly;

    @Override
    protected int run(Admin admin) {
        List<String> topics = TopicSelection.names(admin, names, regex, false);
        var responses = admin.describeTopics(topics).topicNameValues();
        List<TopicDetails> found = new ArrayList<>();
        Map<String, MirrorOf> mirrors = MirrorLookup.mirrors(connection, output);
        boolean failed = false;
        for (String topic : topics) {
            try {
                TopicDescription description = AdminResults.await(AdminResults.resultFor(topic, responses));
                found.add(TierLookup.withStorage(TopicDetails.of(admin, description, mirrors), connection, output));
            } catch (Failure e) {
                if (e.getCause() == null || !NotFound.isErrorResponse(e.getCause())) {
                    throw e;
                }
                output.warn(NotFound.reason(admin, NotFound.Kind.topic, topic, e.getCause()));
                failed = true;
            }
        }
        print(output.isJson() || sections().partitions() ? HoldLookup.withHolds(found, connection, output) : found);
        return failed ? 1 : 0;
    }

    private void print(List<TopicDetails> found) {
        if (output.isJson()) {
            output.out().println(Json.line(found));
        } else {
            found.forEach(topic -> TopicText.print(topic, output.out(), sections()));
        }
        output.out().flush();
    }

    private Sections sections() {
        return summaryOnly || configsOnly || partitionsOnly
                ? new Sections(summaryOnly, configsOnly, partitionsOnly)
                : new Sections(true, true, true);
    }
}
