package io.chronik.groups.coordinator;

import static java.util.Objects.requireNonNull;

import io.chronik.groups.coordinator.coverage.CoveredPartitions;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.coordinator.common.runtime.CoordinatorOperationExceptionHelper;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataKey;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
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

    private final Supplier<ClusterImage> image;

    /// @param hasGaps whether the member's group lacks states
    /// @param awaitsTopic whether the member is subscribed to a topic that does not exist
    private record Beat(ShareGroupHeartbeatResponseData response, boolean hasGaps, boolean awaitsTopic) {}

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

    /// `image` is the node's current one.
    ShareHeartbeats(Supplier<ClusterImage> image) {
        this.image = image;
    }

    CompletableFuture<ShareGroupHeartbeatResponseData> heartbeat(
            GroupShards shards, AuthorizableRequestContext context, ShareGroupHeartbeatRequestData request) {
        if (leavesOrIsInvalid(request)) {
            return shards.library().shareGroupHeartbeat(context, request).thenApply(response -> {
                FailedLeaves.SHARE.onHeartbeat(
                        shards.library(),
                        request.groupId(),
                        request.memberId(),
                        request.memberEpoch(),
                        response.errorCode());
                return response;
            });
        }
        Target target = Target.of(shards.library(), request.groupId());
        return beat(target, context, request, request.memberEpoch() == 0)
                .thenCompose(first -> !first.hasGaps()
                        ? CompletableFuture.completedFuture(responseOf(first))
                        : shards.coverage()
                                .cover(request.groupId(), PATIENCE_MS)
                                .thenCompose(covered -> covered
                                        ? beatAgain(target, context, request.groupId(), first.response())
                                        : CompletableFuture.completedFuture(responseOf(first))))
                .exceptionally(failure -> CoordinatorOperationExceptionHelper.handleOperationException(
                        "share-group-heartbeat",
                        request,
                        failure,
                        (error, message) -> new ShareGroupHeartbeatResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message),
                        LOG));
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
        return target.write(shard -> {
            var decided = ScopedValue.where(ChangingConfig.URGENT_SHARE_ASSIGNMENT, urgent)
                    .call(() -> shard.shareGroupHeartbeat(context, request));
            // The decided records are not applied yet, so this shows the group before the heartbeat.
            CoveredPartitions covered = CoordinatorInternals.coveredPartitions(shard);
            List<CoordinatorRecord> takenUp = covered.takeUp(request.groupId(), namedTopics(request));
            // Kafka would list a topic that has appeared during the subscription as if the group took it up now.
            List<CoordinatorRecord> records = new ArrayList<>(decided.records());
            records.removeIf(record -> record.key() instanceof ShareGroupStatePartitionMetadataKey);
            records.addAll(takenUp);
            Beat beat = new Beat(
                    decided.response().getKey(),
                    !takenUp.isEmpty() || !covered.gaps(request.groupId()).isEmpty(),
                    awaitsTopic(covered, request));
            return new CoordinatorResult<>(
                    records, beat, decided.appendFuture(), decided.replayRecords(), decided.isAtomic());
        });
    }

    /// The topics come from the node's image, because the coordinator hears of a new topic a moment later.
    private List<TopicImage> namedTopics(ShareGroupHeartbeatRequestData request) {
        List<String> names = request.subscribedTopicNames();
        ClusterImage now = image.get();
        return names == null
                ? List.of()
                : names.stream().flatMap(name -> now.topic(name).stream()).toList();
    }

    private static boolean awaitsTopic(CoveredPartitions covered, ShareGroupHeartbeatRequestData request) {
        Collection<String> topics = request.subscribedTopicNames();
        if (topics == null) {
            var members = covered.group(request.groupId()).orElseThrow().members();
            topics = requireNonNull(members.get(request.memberId())).subscribedTopicNames();
        }
        return topics.stream()
                .anyMatch(topic -> covered.groups().image().topicMetadata(topic).isEmpty());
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
        return beat.hasGaps() || beat.awaitsTopic() ? soon(beat.response()) : beat.response();
    }

    private static ShareGroupHeartbeatResponseData soon(ShareGroupHeartbeatResponseData response) {
        return response.setHeartbeatIntervalMs(Math.min(response.heartbeatIntervalMs(), WAITING_INTERVAL_MS));
    }
}
