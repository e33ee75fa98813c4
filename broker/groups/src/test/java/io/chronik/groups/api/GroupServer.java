package io.chronik.groups.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lazy;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.InMemoryCoordinatorLog;
import io.chronik.groups.GroupsFeature;
import io.chronik.groups.coordinator.GroupSettings;
import io.chronik.groups.coordinator.Groups;
import io.chronik.groups.coordinator.InMemoryShareStates;
import io.chronik.groups.coordinator.ShareGroups;
import io.chronik.groups.coordinator.UnrestrictedGroups;
import io.chronik.groups.monitoring.GroupTimelines;
import io.chronik.groups.share.ShareAuthorization;
import io.chronik.groups.share.ShareGroupApis;
import io.chronik.harness.Deadline;
import io.chronik.host.lane.Lanes;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.api.AdvertisedAddress.Endpoint;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.quorum.controller.InMemoryMetadata;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.feature.ApiRegistry;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;

/// The group APIs of a node of one, asked with requests and answered with responses that have both been through
/// bytes, so that what a version cannot say does not get through.
public final class GroupServer implements AutoCloseable {
    final InMemoryCoordinatorLog log;
    public final InMemoryMetadata metadata = new InMemoryMetadata();
    final Map<ApiKeys, ApiHandler> handlers = new EnumMap<>(ApiKeys.class);
    public final InMemoryShareStates shares = new InMemoryShareStates();
    public final MemoryPool memory = MemoryPool.unlimited(MemoryKind.GROUPS);
    final Coordinators coordinators;
    final Groups groups;
    private volatile ApiHandler shareApis;
    private int leaderEpoch;
    private final Lanes lanes = new Lanes((lane, failure) -> {
        throw new AssertionError(lane, failure);
    });

    public GroupServer() {
        this(new InMemoryCoordinatorLog(), Map.of());
    }

    GroupServer(InMemoryCoordinatorLog log, Map<String, String> properties) {
        this.log = log;
        Map<String, String> settings =
                new HashMap<>(Map.of("group.initial.rebalance.delay.ms", "0", "offsets.topic.num.partitions", "3"));
        settings.putAll(properties);
        groups = UnrestrictedGroups.on(InMemoryMetadata.NODE_ID, GroupSettings.of(settings), log, memory, shares);
        coordinators = new Coordinators(InMemoryMetadata.NODE_ID, metadata, _ -> log, _ -> {}, lanes.lane("groups"));
        coordinators.storeShareStatesWith(() -> shares);
        ApiRegistry apis = new ApiRegistry(new AuthorizationTable());
        GroupsFeature.register(
                apis,
                coordinators,
                new Lazy<>(() -> new GroupApis(groups, new GroupTimelines(), coordinators, metadata)));
        serveShareGroups();
        ShareAuthorization.all()
                .forEach(authorization -> apis.add(authorization, request -> shareApis.handle(request)));
        handlers.putAll(apis.freeze().forClients());
        handlers.put(
                ApiKeys.FIND_COORDINATOR,
                coordinators.findCoordinatorHandler((nodeId, connection) ->
                        Optional.of(new Endpoint(connection.local().getAddress().getHostAddress(), 9000 + nodeId))));
        metadata.addListener(delta -> elect(delta.before(), delta.after()));
    }

    private void elect(ClusterImage before, ClusterImage after) {
        Optional<TopicImage> offsets = after.topic(Topic.GROUP_METADATA_TOPIC_NAME);
        before.topic(Topic.GROUP_METADATA_TOPIC_NAME)
                .filter(topic -> after.topic(topic.id()).isEmpty())
                .ifPresent(this::resign);
        if (offsets.isEmpty() || before.topic(offsets.get().id()).isPresent()) return;
        for (int partition = 0; partition < offsets.get().partitions().size(); partition++) {
            log.lead(new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, partition), 0);
            groups.coordinator().onElection(offsets.get().id(), partition, 0);
        }
    }

    private void resign(TopicImage deleted) {
        for (int partition = 0; partition < deleted.partitions().size(); partition++) {
            log.delete(new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, partition));
            groups.coordinator().onResignation(partition, OptionalInt.empty());
        }
    }

    /// As if another node took over: the coordinator knows only its log, and misses what happens `meanwhile`.
    public void failOver(Runnable meanwhile) {
        TopicImage offsets =
                metadata.image().topic(Topic.GROUP_METADATA_TOPIC_NAME).orElseThrow();
        int count = offsets.partitions().size();
        leaderEpoch++;
        for (int partition = 0; partition < count; partition++) {
            log.resign(new TopicPartition(offsets.name(), partition));
            groups.coordinator().onResignation(partition, OptionalInt.empty());
        }
        groups.coordinator().shards().whenIdle().join();
        meanwhile.run();
        serveShareGroups();
        for (int partition = 0; partition < count; partition++) {
            log.lead(new TopicPartition(offsets.name(), partition), leaderEpoch);
            groups.coordinator().onElection(offsets.id(), partition, leaderEpoch);
            groups.coordinator()
                    .whenLoaded(partition)
                    .orTimeout(Deadline.ms(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private void serveShareGroups() {
        shareApis = new ShareGroupApis(
                new ShareGroups(groups, metadata::image, coordinators::shareStates), coordinators, metadata);
    }

    public CompletableFuture<AbstractResponse> send(ApiKeys api, int version, ApiMessage data) {
        RecordedRequest request =
                new RecordedRequest(RecordedRequest.received(api, version, data), new RecordedConnection());
        Objects.requireNonNull(handlers.get(api)).handle(request);
        return request.sent();
    }

    public <T> T ask(ApiKeys api, int version, ApiMessage data, Class<T> type) {
        return type.cast(await(send(api, version, data)).data());
    }

    public static AbstractResponse await(CompletableFuture<AbstractResponse> answer) {
        return answer.orTimeout(Deadline.ms(), TimeUnit.MILLISECONDS).join();
    }

    @Override
    public void close() {
        coordinators.close();
        lanes.close();
    }
}
