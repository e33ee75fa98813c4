package io.chronik.console;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.Offsets;
import io.chronik.admin.cluster.PartitionHealth;
import io.chronik.admin.cluster.TopicDetails;
import io.chronik.admin.cluster.Topics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/// Topics, without their records.
final class TopicRoutes {
    /// `records` counts offsets, in the partitions that have a leader.
    private record Row(
            String name,
            boolean internal,
            int partitions,
            int replicas,
            long records,
            int offline,
            int underReplicated) {}

    private TopicRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.of("GET /v1/topics", Route.Kind.READS, TopicRoutes::list),
                Route.of("POST /v1/topics", Route.Kind.CHANGES, TopicRoutes::create),
                Route.of("GET /v1/topics/{topic}", Route.Kind.READS, TopicRoutes::describe),
                Route.of(
                        "GET /v1/topics/{topic}/configs",
                        Route.Kind.READS,
                        call -> TopicDetails.settings(call.admin(), named(call).name())),
                Route.of("PATCH /v1/topics/{topic}", Route.Kind.CHANGES, TopicRoutes::alter),
                Route.of("DELETE /v1/topics/{topic}", Route.Kind.CHANGES, TopicRoutes::delete));
    }

    static TopicDescription named(Call call) {
        String name = call.given().text("topic");
        return AdminResults.resultFor(name, Topics.named(call.admin(), List.of(name)));
    }

    private static Object list(Call call) {
        Admin admin = call.admin();
        var options = new ListTopicsOptions()
                .listInternal(call.given().oneOf("internal", "false", "true").equals("true"));
        NamePage listing =
                NamePage.of(AdminResults.await(admin.listTopics(options).names()).stream(), call.given());
        List<TopicDescription> topics = Topics.existing(admin, listing.names());
        Offsets offsets = new Offsets(admin, IsolationLevel.READ_UNCOMMITTED);
        Map<TopicPartition, Long> starts =
                offsets.startsOfExisting(Topics.leaders(topics).keySet());
        Map<String, Long> records = new HashMap<>();
        offsets.endsOfExisting(starts.keySet())
                .forEach((partition, end) ->
                        records.merge(partition.topic(), end - AdminResults.resultFor(partition, starts), Long::sum));
        List<Row> rows = topics.stream()
                .map(topic -> row(topic, records.getOrDefault(topic.name(), 0L)))
                .sorted(Comparator.comparing(Row::name))
                .toList();
        return Map.of("total", listing.total(), "topics", rows);
    }

    private static Row row(TopicDescription topic, long records) {
        PartitionHealth health = PartitionHealth.of(List.of(topic), _ -> 1);
        return new Row(
                topic.name(),
                topic.isInternal(),
                health.partitions(),
                TopicDetails.summary(topic).replicas(),
                records,
                health.leaderless().size(),
                health.underReplicated().size());
    }

    private static Object describe(Call call) {
        TopicDescription topic = named(call);
        return Map.of(
                "summary",
                TopicDetails.summary(topic),
                "partitions",
                TopicDetails.partitions(call.admin(), topic),
                "may",
                topic.authorizedOperations());
    }

    private static Object create(Call call) {
        AdminResults.await(call.admin()
                .createTopics(List.of(Topics.described(call.given())))
                .all());
        return Map.of();
    }

    private static Object alter(Call call) {
        String topic = named(call).name();
        Optional<Long> partitions = call.given().number("partitions", 1, Integer.MAX_VALUE);
        List<AlterConfigOp> changes = new ArrayList<>();
        call.given()
                .object("configs")
                .fields()
                .forEach((name, value) -> changes.add(new AlterConfigOp(
                        new ConfigEntry(name, value.orElse("")),
                        value.isPresent() ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE)));
        if (changes.isEmpty() && partitions.isEmpty()) throw new Failure("say what to change: configs or partitions");
        if (!changes.isEmpty())
            AdminResults.await(call.admin()
                    .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), changes))
                    .all());
        partitions.ifPresent(count -> AdminResults.await(call.admin()
                .createPartitions(Map.of(topic, NewPartitions.increaseTo(count.intValue())))
                .all()));
        return Map.of();
    }

    private static Object delete(Call call) {
        AdminResults.await(
                call.admin().deleteTopics(List.of(named(call).name())).all());
        return Map.of();
    }
}
