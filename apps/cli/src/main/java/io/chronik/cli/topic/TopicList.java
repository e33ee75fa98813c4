package io.chronik.cli.topic;

import io.chronik.admin.link.MirrorOf;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Table;
import io.chronik.protocol.AdminResults;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik topic list`.
@Command(
        name = "list",
        aliases = "ls",
        description = "List topics.",
        footer = {
            "",
            "Examples:",
            "  chronik topic list",
            "  chronik topic list 'orders.*' -o json",
        })
final class TopicList extends ClientCommand {
    /// One line of the list. `replicas` is the replication factor of partition 0.
    private record Row(
            String name, String id, int partitions, int replicas, boolean internal, Optional<MirrorOf> mirror) {
        static Row of(TopicDescription topic, Map<String, MirrorOf> mirrors) {
            int replicas = topic.partitions().isEmpty()
                    ? 0
                    : topic.partitions().getFirst().replicas().size();
            return new Row(
                    topic.name(),
                    topic.topicId().toString(),
                    topic.partitions().size(),
                    replicas,
                    topic.isInternal(),
                    Optional.ofNullable(mirrors.get(topic.name())));
        }
    }

    @Parameters(
            paramLabel = "REGEX",
            arity = "0..*",
            description = "Only list topics whose whole name matches one of these regular expressions.")
    private List<String> expressions = List.of();

    @Option(
            names = {"-i", "--internal"},
            description = "Include internal topics.")
    private boolean internal;

    @Override
    protected int run(Admin admin) {
        List<Pattern> patterns = TopicSelection.patterns(expressions);
        List<String> names = TopicSelection.listings(admin, internal).stream()
                .map(TopicListing::name)
                .filter(name -> TopicSelection.matches(patterns, name))
                .toList();
        Map<String, MirrorOf> mirrors = MirrorLookup.mirrors(connection, output);
        List<Row> rows = AdminResults.await(admin.describeTopics(names).allTopicNames()).values().stream()
                .map(topic -> Row.of(topic, mirrors))
                .sorted(Comparator.comparing(Row::name))
                .toList();
        output.show(rows, table(rows)::print);
        return 0;
    }

    private static Table table(List<Row> rows) {
        Table table = new Table("NAME", "PARTITIONS", "REPLICAS", "MIRROR-OF").hideIfEmpty("MIRROR-OF");
        for (Row row : rows) {
            String link = row.mirror.map(MirrorOf::text).orElse("");
            table.row(row.name, row.partitions, row.replicas, link);
        }
        return table;
    }
}
