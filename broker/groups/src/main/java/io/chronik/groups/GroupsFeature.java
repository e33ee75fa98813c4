package io.chronik.groups;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lazy;
import io.chronik.base.MemoryKind;
import io.chronik.groups.api.GroupApis;
import io.chronik.groups.api.GroupAuthorization;
import io.chronik.groups.api.OffsetAuthorization;
import io.chronik.groups.coordinator.GroupSettings;
import io.chronik.groups.coordinator.Groups;
import io.chronik.groups.coordinator.ShareGroups;
import io.chronik.groups.monitoring.GroupMonitor;
import io.chronik.groups.monitoring.GroupTimelines;
import io.chronik.groups.monitoring.GroupUsers;
import io.chronik.groups.share.ShareAuthorization;
import io.chronik.groups.share.ShareGroupApis;
import io.chronik.groups.sharestate.EndOffsets;
import io.chronik.groups.sharestate.SharePersister;
import io.chronik.groups.sharestate.SharePorts;
import io.chronik.groups.streams.StreamsApis;
import io.chronik.groups.streams.StreamsAuthorization;
import io.chronik.groups.streams.StreamsTopicCreator;
import io.chronik.host.config.NodeSettings;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.server.feature.ApiRegistry;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.CostSource;
import io.chronik.server.feature.Feature;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// Serves the APIs of groups. The coordinator is built by the first group request, or as soon as
/// `__consumer_offsets` exists.
public final class GroupsFeature implements Feature {
    @Override
    public String name() {
        return "groups";
    }

    /// Kafka's group coordinator has constraints of its own. Check them now, rather than when it is first needed.
    @Override
    public void checkSettings(NodeSettings settings, List<String> problems) {
        List<String> set = settings.set().keySet().stream()
                .filter(name -> name.startsWith("group.") || name.startsWith("offset"))
                .toList();
        if (set.isEmpty()) return;
        try {
            var _ = GroupSettings.of(settings.set());
        } catch (KafkaException | IllegalArgumentException e) {
            problems.add("the group coordinator rejects a setting: " + e.getMessage() + "; correct or remove it, among "
                    + String.join(", ", set));
        }
    }

    @Override
    public void install(ClusterContext cluster) {
        Lazy<GroupApis> groups = new Lazy<>(() -> build(cluster));
        register(cluster.apis(), cluster.coordinators(), groups);
        cluster.costSources().add(new CostSource() {
            @Override
            public CompletableFuture<List<TopicUser>> usersOf(Set<String> topics) {
                return groups.ifBuilt().isEmpty()
                        ? CostSource.super.usersOf(topics)
                        : groups.get()
                                .groups()
                                .statuses(cluster.metadata().image())
                                .thenApply(all -> GroupUsers.of(topics, all));
            }
        });
        Lazy<ApiHandler> shares =
                new Lazy<>(() -> buildShares(cluster, groups.get().groups()));
        ShareAuthorization.all()
                .forEach(authorization -> cluster.apis()
                        .add(authorization, request -> shares.get().handle(request)));
        Lazy<ApiHandler> streams = new Lazy<>(() -> buildStreams(cluster, groups.get()));
        StreamsAuthorization.all()
                .forEach(authorization -> cluster.apis()
                        .add(authorization, request -> streams.get().handle(request)));
    }

    /// The simulator and tests call this with a coordinator of their own making.
    public static void register(ApiRegistry apis, Coordinators coordinators, Supplier<GroupApis> groups) {
        String topic = Topic.GROUP_METADATA_TOPIC_NAME;
        coordinators.add(CoordinatorType.GROUP, topic, () -> groups.get().coordinator());
        coordinators.addParticipant(
                topic, (partition, marker, version) -> groups.get().completeTransaction(partition, marker, version));
        ApiHandler handler = request -> groups.get().handle(request);
        Stream.concat(GroupAuthorization.all(), OffsetAuthorization.all())
                .forEach(authorization -> apis.add(authorization, handler));
    }

    private static ShareGroupApis buildShares(ClusterContext cluster, Groups groups) {
        return new ShareGroupApis(
                new ShareGroups(groups, cluster.metadata()::image, cluster.coordinators()::shareStates),
                cluster.coordinators(),
                cluster.metadata());
    }

    private static ApiHandler buildStreams(ClusterContext cluster, GroupApis groups) {
        return new StreamsApis(
                groups,
                cluster.coordinators(),
                cluster.metadata(),
                new StreamsTopicCreator(
                        cluster.metadata(),
                        cluster.security()::permissionsOf,
                        cluster.security()::audit,
                        Runtime.getRuntime().maxMemory()));
    }

    private static GroupApis build(ClusterContext cluster) {
        Groups groups = new Groups(
                cluster.nodeId(),
                GroupSettings.of(cluster.node().config().settings().set()),
                cluster.coordinators().log(),
                cluster.security().topicAuthorizer(),
                cluster.memory().pool(MemoryKind.GROUPS),
                new SharePorts(
                        new SharePersister(cluster.coordinators()::shareStates),
                        new EndOffsets(
                                cluster.nodeId(),
                                cluster.metadata()::image,
                                cluster.replicas()::readOnly,
                                cluster.peers())),
                cluster.coordinatorTime());
        GroupTimelines timelines = new GroupTimelines();
        GroupMonitor monitor = new GroupMonitor(cluster, groups, timelines);
        cluster.sampler().add(monitor);
        cluster.node().metrics().register(monitor);
        return new GroupApis(groups, timelines, cluster.coordinators(), cluster.metadata());
    }
}
