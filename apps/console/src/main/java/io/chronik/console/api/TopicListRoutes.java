package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;

import io.chronik.admin.cluster.PartitionHealth;
import io.chronik.admin.cluster.Topics;
import io.chronik.admin.link.MirrorOf;
import io.chronik.console.client.ClientPool;
import io.chronik.console.usage.LeaderReports;
import io.chronik.console.usage.LogUsage;
import io.chronik.console.usage.Rates;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.protocol.HttpError;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.JsonObject;
import io.chronik.protocol.Offsets;
import io.chronik.server.feature.ServingContext;
import io.chronik.server.usage.NodeUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;

/// The list of topics, and the sizes and rates of topics and their partitions.
public record TopicListRoutes(ClientPool clients, Supplier<ServingContext> localNode, Rates rates) {
    private static final Parameter INTERNAL = Parameter.flag("internal", "Includes internal topics. Default: false.");
    private static final Parameter USAGE =
            Parameter.flag("usage", "Measures sizes and rates, as any `sort` but `name` does. Default: false.");
    private static final Sorting<Measured> SORTING = Sorting.<Measured>byName(row -> row.topic.name())
            .or("partitions", row -> row.topic.partitions().size())
            .or("replicas", Measured::replicas)
            .or("records", row -> row.usage.records())
            .or("sizeBytes", row -> row.usage.sizeBytes())
            .or("recordsIn", row -> row.usage.recordsIn())
            .or("bytesIn", row -> row.usage.bytesIn())
            .or("state", Measured::soundness);

    private record Measured(TopicImage topic, LogUsage usage) {
        int replicas() {
            return topic.partitions().getFirst().replicas().size();
        }

        PartitionHealth health() {
            return VisibleTopics.health(List.of(topic), _ -> 1);
        }

        int soundness() {
            PartitionHealth health = health();
            if (!health.leaderless().isEmpty()) return 0;
            return health.underReplicated().isEmpty() ? 2 : 1;
        }
    }

    /// `records` is the number of offsets in the partitions that have a leader.
    private record TopicRow(
            String name,
            boolean internal,
            int partitions,
            int replicas,
            long records,
            int offline,
            int underReplicated,
            Optional<MirrorOf> mirror,
            LogUsage usage) {}

    private record TopicList(int total, List<TopicRow> topics) {}

    private record TopicUsage(LogUsage total, List<LogUsage> partitions) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/topics", READ, "Lists topics.")
                        .with(NamePage.PARAMETERS)
                        .with(INTERNAL, USAGE, SORTING.parameter())
                        .json(TopicList.class, clients.inTurnIf(TopicListRoutes::measures, this::list)),
                Route.get("/v1/topics/{topic}/usage", READ, "Returns the sizes and rates of a topic's partitions.")
                        .with(TopicRoutes.TOPIC)
                        .json(TopicUsage.class, this::usage));
    }

    private static boolean measures(Call call) {
        return USAGE.isSet(call) || Sorting.readsAll(call);
    }

    /// Measures the topics of all pages, so that their rates are known when the user sorts or turns the page.
    private TopicList list(Call call) {
        Admin admin = clients.admin(call);
        JsonObject parameters = call.parameters();
        VisibleTopics visible = VisibleTopics.of(admin, localNode.get(), INTERNAL.isSet(call));
        Function<TopicImage, LogUsage> usage =
                measures(call) ? reports(call, Optional.empty())::ofTopic : _ -> LogUsage.UNKNOWN;
        List<Measured> all = NamePage.matching(visible.topics().stream().map(TopicImage::name), parameters).stream()
                .flatMap(name -> visible.image().topic(name).stream())
                .map(topic -> new Measured(topic, usage.apply(topic)))
                .toList();
        List<Measured> page = NamePage.slice(SORTING.sorted(all, parameters), parameters);
        Map<String, Long> unreported = unreportedRecords(admin, page);
        Map<String, MirrorOf> mirrors = TopicRoutes.mirrors(clients, call);
        return new TopicList(
                all.size(),
                page.stream().map(topic -> row(topic, unreported, mirrors)).toList());
    }

    /// The record counts for topics that were not measured, have an offline partition, or have a leader that runs an
    /// older release.
    private static Map<String, Long> unreportedRecords(Admin admin, List<Measured> page) {
        List<String> names = page.stream()
                .filter(row -> row.usage.records() == null)
                .map(row -> row.topic.name())
                .toList();
        if (names.isEmpty()) return new HashMap<>();
        Offsets offsets = new Offsets(admin, IsolationLevel.READ_UNCOMMITTED);
        Map<TopicPartition, Long> starts =
                offsets.lookUpEach(Topics.leaders(Topics.existing(admin, names)).keySet(), OffsetSpec.earliest());
        Map<String, Long> records = new HashMap<>();
        offsets.lookUpEach(starts.keySet(), OffsetSpec.latest())
                .forEach((partition, end) ->
                        records.merge(partition.topic(), end - AdminResults.resultFor(partition, starts), Long::sum));
        return records;
    }

    private static TopicRow row(Measured measured, Map<String, Long> unreported, Map<String, MirrorOf> mirrors) {
        String name = measured.topic.name();
        PartitionHealth health = measured.health();
        return new TopicRow(
                name,
                InternalTopics.contains(name),
                health.partitions(),
                measured.replicas(),
                Objects.requireNonNullElse(measured.usage.records(), unreported.getOrDefault(name, 0L)),
                health.leaderless().size(),
                health.underReplicated().size(),
                Optional.ofNullable(mirrors.get(name)),
                measured.usage);
    }

    private TopicUsage usage(Call call) {
        TopicDescription named = TopicRoutes.named(clients.admin(call), call);
        TopicImage topic = localNode
                .get()
                .image()
                .topic(named.topicId())
                .orElseThrow(() -> new HttpError(503, "this node does not know topic " + named.name() + " yet"));
        LeaderReports reports = reports(call, Optional.of(topic.id()));
        return new TopicUsage(reports.ofTopic(topic), reports.ofPartitions(topic));
    }

    /// As in DescribeLogDirs, sizes need DESCRIBE on the cluster.
    private LeaderReports reports(Call call, Optional<Uuid> topicId) {
        boolean showsBytes = clients.clusterOperations(call).contains(AclOperation.DESCRIBE);
        long timeMs = Rates.nowMs();
        var byNode = NodeUsage.ofAll(localNode.get().cluster(), new NodeUsage.Request(topicId.isEmpty(), topicId));
        return new LeaderReports(byNode, timeMs, rates, showsBytes);
    }
}
