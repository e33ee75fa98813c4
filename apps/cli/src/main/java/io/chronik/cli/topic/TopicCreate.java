package io.chronik.cli.topic;

import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.client.ItemResults;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.NotFound;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik topic create`.
@Command(
        name = "create",
        description = "Create topics.",
        footer = {
            "",
            "Examples:",
            "  chronik topic create orders",
            "  chronik topic create orders payments -p 6 -r 3 -c retention.ms=86400000",
            "  chronik topic create orders -p 6 --dry-run",
        })
final class TopicCreate extends ClientCommand {
    @Parameters(paramLabel = "NAME", arity = "1..*", description = "Topic names.")
    private List<String> names = List.of();

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "COUNT",
            description = "The number of partitions (default: the cluster's num.partitions).")
    private @Nullable Integer partitions;

    @Option(
            names = {"-r", "--replicas", "--replication-factor"},
            paramLabel = "COUNT",
            description = "The replication factor (default: the cluster's default.replication.factor).")
    private @Nullable Short replicas;

    @Option(
            names = {"-c", "--config", "--topic-config"},
            paramLabel = "KEY=VALUE",
            description = "A topic setting, such as retention.ms=86400000. Can be repeated.")
    private Map<String, String> configs = new LinkedHashMap<>();

    @Option(
            names = {"--if-not-exists"},
            description = "Do not fail if the topic already exists.")
    private boolean ifNotExists;

    @Option(names = "--dry-run", description = "Validate the request without changing anything.")
    private boolean dryRun;

    @Override
    protected int run(Admin admin) {
        List<NewTopic> topics = names.stream()
                .distinct()
                .map(name -> new NewTopic(name, Optional.ofNullable(partitions), Optional.ofNullable(replicas))
                        .configs(configs))
                .toList();
        var responses = admin.createTopics(topics, new CreateTopicsOptions().validateOnly(dryRun))
                .values();
        ItemResults results = new ItemResults(admin, NotFound.Kind.topic);
        for (NewTopic topic : topics) {
            results.await(
                    topic.name(), AdminResults.resultFor(topic.name(), responses), dryRun ? "would be created" : "ok");
        }
        if (ifNotExists) {
            results.treatAsSuccess("TOPIC_ALREADY_EXISTS", "exists");
        }
        return results.show(output);
    }
}
