package io.chronik.groups.coordinator;

import static java.util.Objects.requireNonNull;

import io.chronik.base.Lane;
import io.chronik.groups.sharestate.StartOffsets;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.coordinator.Results;
import io.chronik.partitions.coordinator.ShareStateAdmin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.coordinator.common.runtime.CoordinatorOperationExceptionHelper;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.GroupMetadataManager;
import org.apache.kafka.coordinator.group.modern.share.ShareGroup;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupMember;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.persister.GroupTopicPartitionData;
import org.apache.kafka.server.share.persister.PartitionStateData;
import org.apache.kafka.server.share.persister.TopicData;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the heartbeats of share groups so that a member gets its partitions with the first response. Any thread.
///
/// Kafka's coordinator assigns a partition only once it has a stored state. It creates that after it has responded,
/// and the member learns of the partition a heartbeat interval later. Here the response waits for the states, and
/// then for a second heartbeat that the node makes on the member's behalf.
final class ShareHeartbeats {
    /// The heartbeat interval of a member that waits for a topic, or for states that are slow to be created.
    static final int WAITING_INTERVAL_MS = 500;

    /// How long a response waits for states.
    static final long PATIENCE_MS = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(ShareHeartbeats.class);

    private final Supplier<ShareStateAdmin> states;
    private final Supplier<ClusterImage> image;
    private final Lane timers;
    private final StartOffsets starts;
    /// By group, the states that are being created. True if that succeeds.
    private final Map<String, CompletableFuture<Boolean>> creations = new ConcurrentHashMap<>();

    /// @param creation of states for the member's group, if one is under way
    /// @param awaitsTopic whether the member is subscribed to a topic that does not exist
    private record Beat(
            ShareGroupHeartbeatResponseData response,
            @Nullable CompletableFuture<Boolean> creation,
            boolean awaitsTopic) {}

    /// The partition of `__consumer_offsets` that holds one group.
    private record Target(
            CoordinatorRuntime<GroupCoordinatorShard, CoordinatorRecord> runtime, TopicPartition partition) {
        static Target of(GroupCoordinator library, String groupId) {
            return new Target(
                    CoordinatorInternals.runtime(library),
                    new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, library.partitionFor(groupId)));
        }

        <T> CompletableFuture<T> write(
                Function<GroupCoordinatorShard, CoordinatorResult<T, CoordinatorRecord>> operation) {
            return runtime.scheduleWriteOperation("share-group-heartbeat", partition, operation::apply);
        }
    }

    ShareHeartbeats(Supplier<ShareStateAdmin> states, Supplier<ClusterImage> image, StartOffsets starts, Lane timers) {
        this.states = states;
        this.image = image;
        this.starts = starts;
        this.timers = timers;
    }

    CompletableFuture<ShareGroupHeartbeatResponseData> heartbeat(
            GroupCoordinator library, AuthorizableRequestContext context, ShareGroupHeartbeatRequestData request) {
        if (leavesOrIsInvalid(request)) return library.shareGroupHeartbeat(context, request);
        sweepSubscriptions(library);
        Target target = Target.of(library, request.groupId());
        return beat(target, context, request, request.memberEpoch() == 0)
                .thenCompose(first -> first.creation() == null
                        ? CompletableFuture.completedFuture(responseOf(first))
                        : patiently(first.creation())
                                .thenCompose(created -> created
                                        ? beatAgain(target, context, request.groupId(), first.response())
                                        : CompletableFuture.completedFuture(soon(first.response()))))
                .exceptionally(failure -> CoordinatorOperationExceptionHelper.handleOperationException(
                        "share-group-heartbeat",
                        request,
                        failure,
                        (error, message) -> new ShareGroupHeartbeatResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message),
                        LOG));
    }

    /// Frees the [StartOffsets] of subscriptions that have ended, if a sweep is due.
    void sweepSubscriptions(GroupCoordinator library) {
        for (String groupId : starts.takeGroupsToSweep()) {
            Target target = Target.of(library, groupId);
            var _ = target.runtime()
                    .scheduleReadOperation("share-subscription-sweep", target.partition(), (shard, _) -> {
                        shareGroup(CoordinatorInternals.groups(shard), groupId)
                                .ifPresentOrElse(
                                        group -> starts.retain(image.get(), groupId, group::isSubscribedToTopic),
                                        () -> starts.forget(groupId));
                        return groupId;
                    })
                    .whenComplete((_, notCoordinator) -> {
                        if (notCoordinator != null) starts.forget(groupId);
                    });
        }
    }

    private static boolean leavesOrIsInvalid(ShareGroupHeartbeatRequestData request) {
        List<String> topics = request.subscribedTopicNames();
        return request.memberEpoch() < 0
                || (request.memberEpoch() == 0 && (topics == null || topics.isEmpty()))
                || Stream.of(request.groupId(), request.memberId(), request.rackId())
                        .anyMatch(text -> text != null && text.trim().isEmpty());
    }

    /// @param urgent whether the assignment is computed regardless of the node's assignment interval
    private CompletableFuture<Beat> beat(
            Target target, AuthorizableRequestContext context, ShareGroupHeartbeatRequestData request, boolean urgent) {
        CompletableFuture<Void> committed = new CompletableFuture<>();
        return target.write(shard -> {
                    var decided = ScopedValue.where(ChangingConfig.URGENT_SHARE_ASSIGNMENT, urgent)
                            .call(() -> shard.shareGroupHeartbeat(context, request));
                    // Entered within the operation, so that the heartbeats behind this one find it.
                    decided.response()
                            .getValue()
                            .ifPresent(wanted -> startCreation(target, wanted.groupTopicPartitionData(), committed));
                    Beat beat = new Beat(
                            decided.response().getKey(),
                            creations.get(request.groupId()),
                            noteSubscription(shard, request));
                    return new CoordinatorResult<>(
                            decided.records(),
                            beat,
                            decided.appendFuture(),
                            decided.replayRecords(),
                            decided.isAtomic());
                })
                .whenComplete((_, failure) -> {
                    if (failure == null) committed.complete(null);
                    else committed.completeExceptionally(failure);
                });
    }

    /// Reports the member's subscription to the [StartOffsets], and returns whether one of its topics is missing.
    /// Call it after the heartbeat is decided, and before its records are applied.
    private boolean noteSubscription(GroupCoordinatorShard shard, ShareGroupHeartbeatRequestData request) {
        GroupMetadataManager groups = CoordinatorInternals.groups(shard);
        Map<String, ShareGroupMember> members =
                shareGroup(groups, request.groupId()).map(ShareGroup::members).orElse(Map.of());
        Collection<String> topics = request.subscribedTopicNames();
        if (topics == null)
            topics = requireNonNull(members.get(request.memberId())).subscribedTopicNames();
        ClusterImage now = image.get();
        topics.forEach(topic -> starts.onHeartbeat(now, request.groupId(), topic, !members.isEmpty()));
        // The coordinator hears of a new topic a moment after the node.
        return topics.stream()
                .anyMatch(topic -> groups.image().topicMetadata(topic).isEmpty());
    }

    private static Optional<ShareGroup> shareGroup(GroupMetadataManager groups, String groupId) {
        try {
            return groups.group(groupId) instanceof ShareGroup group ? Optional.of(group) : Optional.empty();
        } catch (GroupIdNotFoundException _) {
            return Optional.empty();
        }
    }

    private void startCreation(
            Target target, GroupTopicPartitionData<PartitionStateData> wanted, CompletableFuture<Void> committed) {
        String groupId = wanted.groupId();
        CompletableFuture<Boolean> creation =
                committed.thenCompose(_ -> create(target, wanted)).exceptionally(_ -> false);
        CompletableFuture<Boolean> all =
                creations.merge(groupId, creation, (one, other) -> one.thenCombine(other, Boolean::logicalAnd));
        var _ = all.whenComplete((_, _) -> creations.remove(groupId, all));
    }

    /// A failure is recorded in the group, whose next heartbeat then tries again.
    private CompletableFuture<Boolean> create(Target target, GroupTopicPartitionData<PartitionStateData> wanted) {
        String groupId = wanted.groupId();
        Map<Uuid, Set<Integer>> partitions = new HashMap<>();
        List<CompletableFuture<Void>> created = new ArrayList<>();
        for (TopicData<PartitionStateData> topic : wanted.topicsData()) {
            Set<Integer> indexes = topic.partitions().stream()
                    .map(PartitionStateData::partition)
                    .collect(Collectors.toSet());
            partitions.put(topic.topicId(), indexes);
            for (PartitionStateData partition : topic.partitions()) {
                var key = SharePartitionKey.getInstance(groupId, topic.topicId(), partition.partition());
                created.add(states.get().create(key, partition.stateEpoch(), starts.of(image.get(), key, indexes)));
            }
        }
        return Results.ofAll(created)
                .thenCompose(_ -> target.write(shard -> shard.initializeShareGroupState(groupId, partitions)))
                .thenApply(_ -> true)
                .exceptionallyCompose(failure -> {
                    LOG.atWarn()
                            .addKeyValue("group", groupId)
                            .addKeyValue("reason", ErrorResponses.causeOf(failure))
                            .log(
                                    "The state of a share group's new partitions was not stored; retrying at its next heartbeat");
                    return target.write(shard -> shard.uninitializeShareGroupState(groupId, partitions))
                            .thenApply(_ -> false);
                });
    }

    private CompletableFuture<Boolean> patiently(CompletableFuture<Boolean> creation) {
        CompletableFuture<Boolean> created = creation.copy();
        Lane.Timer patience = timers.after(PATIENCE_MS, () -> created.complete(false));
        return created.whenComplete((_, _) -> patience.cancel());
    }

    private CompletableFuture<ShareGroupHeartbeatResponseData> beatAgain(
            Target target, AuthorizableRequestContext context, String groupId, ShareGroupHeartbeatResponseData first) {
        var again = new ShareGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(first.memberId())
                .setMemberEpoch(first.memberEpoch());
        return beat(target, context, again, true).thenApply(second -> {
            if (second.response().assignment() == null) second.response().setAssignment(first.assignment());
            return responseOf(second);
        });
    }

    private static ShareGroupHeartbeatResponseData responseOf(Beat beat) {
        boolean creating = beat.creation() != null && !beat.creation().isDone();
        return creating || beat.awaitsTopic() ? soon(beat.response()) : beat.response();
    }

    private static ShareGroupHeartbeatResponseData soon(ShareGroupHeartbeatResponseData response) {
        return response.setHeartbeatIntervalMs(Math.min(response.heartbeatIntervalMs(), WAITING_INTERVAL_MS));
    }
}
