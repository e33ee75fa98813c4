package io.chronik.groups.coordinator;

import io.chronik.base.MemoryPool;
import io.chronik.base.PatternSize;
import io.chronik.coordinators.Coordinator;
import io.chronik.coordinators.CoordinatorLog;
import io.chronik.coordinators.CoordinatorThreads;
import io.chronik.coordinators.ShardPorts;
import io.chronik.groups.coordinator.request.RequestTexts;
import io.chronik.groups.sharestate.SharePorts;
import io.chronik.metadata.ClusterImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResultCollection;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.Authorizer;

/// The consumer groups that this node coordinates: those whose partition of `__consumer_offsets` it leads. Any
/// thread may call it, and nothing blocks.
///
/// Results are futures that complete on a coordinator thread. A write completes when the high watermark covers it,
/// and reads see only committed state. Errors of a group are reported in the response data. A future fails with an
/// `ApiException` only in these cases: COORDINATOR_NOT_AVAILABLE before the topic exists or after the coordinator
/// has closed, INVALID_REQUEST for a string that is too long to be stored, and POLICY_VIOLATION at the memory
/// limit.
public final class Groups {
    private final GroupSettings settings;
    private final OversizedCommits oversized;
    private final Coordinator<GroupShards> coordinator;

    /// `log` serves `__consumer_offsets` on node `nodeId`. Starts nothing.
    /// `authorizer` says which of the topics that fit a pattern a member may know of. `memory` counts and
    /// limits what the groups take.
    public Groups(
            int nodeId,
            GroupSettings settings,
            CoordinatorLog log,
            Authorizer authorizer,
            MemoryPool memory,
            SharePorts shares,
            Time time) {
        this(
                settings,
                log,
                CoordinatorThreads.of("group", time),
                ports -> KafkaGroupCoordinator.on(ports, nodeId, settings, Optional.of(authorizer), memory, shares));
    }

    Groups(
            GroupSettings settings,
            CoordinatorLog log,
            CoordinatorThreads threads,
            Function<ShardPorts, GroupShards> shards) {
        this.settings = settings;
        this.oversized = new OversizedCommits(log);
        this.coordinator = new Coordinator<>(settings.offsetsTopic(), log, threads, shards);
    }

    public GroupSettings settings() {
        return settings;
    }

    /// What the node tells of elections and images, and closes.
    public Coordinator<?> coordinator() {
        return coordinator;
    }

    // ---- Members of classic groups ----

    public CompletableFuture<JoinGroupResponseData> joinGroup(
            AuthorizableRequestContext context, JoinGroupRequestData request) {
        return ask(shards -> {
            RequestTexts.check(request, context.clientId());
            long delayMs = settings.groups().classicGroupInitialRebalanceDelayMs();
            return shards.admission()
                    .join(
                            request,
                            context.clientId(),
                            () -> shards.members().join(shards.library(), context, request, delayMs));
        });
    }

    public CompletableFuture<SyncGroupResponseData> syncGroup(
            AuthorizableRequestContext context, SyncGroupRequestData request) {
        return ask(shards ->
                shards.admission().sync(request, () -> shards.members().sync(shards.library(), context, request)));
    }

    public CompletableFuture<HeartbeatResponseData> heartbeat(
            AuthorizableRequestContext context, HeartbeatRequestData request) {
        return call(groups -> groups.heartbeat(context, request));
    }

    public CompletableFuture<LeaveGroupResponseData> leaveGroup(
            AuthorizableRequestContext context, LeaveGroupRequestData request) {
        return call(groups -> groups.leaveGroup(context, request));
    }

    // ---- Members of consumer groups (KIP-848) ----

    public CompletableFuture<ConsumerGroupHeartbeatResponseData> consumerGroupHeartbeat(
            AuthorizableRequestContext context, ConsumerGroupHeartbeatRequestData request) {
        return ask(shards -> {
            RequestTexts.check(request);
            RequestTexts.check("client id", context.clientId(), 0);
            String pattern = request.subscribedTopicRegex();
            return pattern != null && PatternSize.isTooLarge(pattern)
                    ? CompletableFuture.completedFuture(new ConsumerGroupHeartbeatResponseData()
                            .setErrorCode(Errors.INVALID_REGULAR_EXPRESSION.code())
                            .setErrorMessage("SubscribedTopicRegex repeats too much: use fewer or smaller {n,m}."))
                    : admittedHeartbeat(shards, context, request);
        });
    }

    /// This response has a field for the reason of a rejection, which the request's generic error leaves empty.
    private static CompletableFuture<ConsumerGroupHeartbeatResponseData> admittedHeartbeat(
            GroupShards shards, AuthorizableRequestContext context, ConsumerGroupHeartbeatRequestData request) {
        try {
            return shards.admission()
                    .heartbeat(
                            request,
                            context.clientId(),
                            () -> shards.library().consumerGroupHeartbeat(context, request))
                    .thenApply(response -> {
                        FailedLeaves.CONSUMER.onHeartbeat(
                                shards.library(),
                                request.groupId(),
                                request.memberId(),
                                request.memberEpoch(),
                                response.errorCode());
                        return response;
                    });
        } catch (PolicyViolationException rejected) {
            return CompletableFuture.completedFuture(new ConsumerGroupHeartbeatResponseData()
                    .setErrorCode(Errors.POLICY_VIOLATION.code())
                    .setErrorMessage(rejected.getMessage()));
        }
    }

    // ---- Offsets ----

    /// The topics and partitions in `request` exist: the caller has checked them.
    public CompletableFuture<OffsetCommitResponseData> commitOffsets(
            AuthorizableRequestContext context, OffsetCommitRequestData request) {
        return ask(shards -> {
            RequestTexts.check("group id", request.groupId(), 0);
            long sizeBytes = OversizedCommits.sizeBytes(request);
            oversized.check(sizeBytes);
            shards.trashed().beforeCommit(request.groupId());
            return shards.admission()
                    .commit(request, () -> shards.library().commitOffsets(context, request, BufferSupplier.NO_CACHING))
                    .thenApply(response -> oversized.explain(sizeBytes, response));
        });
    }

    /// Offsets that count when the producer's transaction is committed. The topics and partitions exist.
    public CompletableFuture<TxnOffsetCommitResponseData> commitTransactionalOffsets(
            AuthorizableRequestContext context, TxnOffsetCommitRequestData request) {
        return ask(shards -> {
            RequestTexts.check("group id", request.groupId(), 0);
            long sizeBytes = OversizedCommits.sizeBytes(request);
            oversized.check(sizeBytes);
            shards.trashed().beforeCommit(request.groupId());
            return shards.admission()
                    .commit(
                            request,
                            () -> shards.library()
                                    .commitTransactionalOffsets(context, request, BufferSupplier.NO_CACHING))
                    .thenApply(response -> oversized.explain(sizeBytes, response));
        });
    }

    /// A transaction has ended that has offsets in `partition` of `__consumer_offsets`. Completes when that is
    /// committed.
    public CompletableFuture<Void> completeTransaction(
            TopicPartition partition,
            long producerId,
            short producerEpoch,
            int coordinatorEpoch,
            TransactionResult result,
            short transactionVersion) {
        return ask(shards -> {
            var completed = shards.library()
                    .completeTransaction(
                            partition, producerId, producerEpoch, coordinatorEpoch, result, transactionVersion);
            shards.trashed().onTransactionEnded(partition.partition());
            return completed;
        });
    }

    /// `topics` null in `group` asks for every committed offset. With `requireStable` a partition with an open
    /// transaction is answered UNSTABLE_OFFSET_COMMIT (KIP-447), and reads wait for writes before them.
    public CompletableFuture<OffsetFetchResponseGroup> fetchOffsets(
            AuthorizableRequestContext context, OffsetFetchRequestGroup group, boolean requireStable) {
        return ask(shards -> {
            Set<TopicPartition> stale = shards.trashed().staleKeys(group.groupId());
            return shards.library()
                    .fetchOffsets(context, group, requireStable)
                    .thenApply(fetched -> withoutParked(withoutStale(fetched, stale)));
        });
    }

    private static OffsetFetchResponseGroup withoutStale(OffsetFetchResponseGroup fetched, Set<TopicPartition> stale) {
        if (stale.isEmpty()) return fetched;
        for (OffsetFetchResponseTopics topic : fetched.topics()) {
            for (var partition : topic.partitions()) {
                if (stale.contains(new TopicPartition(topic.name(), partition.partitionIndex())))
                    partition.setCommittedOffset(-1).setCommittedLeaderEpoch(-1).setMetadata("");
            }
        }
        return fetched;
    }

    private static OffsetFetchResponseGroup withoutParked(OffsetFetchResponseGroup fetched) {
        List<OffsetFetchResponseTopics> topics = new ArrayList<>(fetched.topics());
        return topics.removeIf(topic -> OffsetMoves.isParked(topic.name())) ? fetched.setTopics(topics) : fetched;
    }

    /// Completes when the group's offsets reflect the topics that `newest` shows as deleted and restored.
    public CompletableFuture<Void> whenOffsetsFollow(ClusterImage newest, String groupId) {
        return ask(shards -> shards.trashed().whenCurrent(groupId, newest));
    }

    public CompletableFuture<OffsetDeleteResponseData> deleteOffsets(
            AuthorizableRequestContext context, OffsetDeleteRequestData request) {
        return call(groups -> groups.deleteOffsets(context, request, BufferSupplier.NO_CACHING));
    }

    // ---- Administration ----

    /// Groups whose partitions this node leads and has loaded; an error while one of them loads.
    public CompletableFuture<ListGroupsResponseData> listGroups(
            AuthorizableRequestContext context, ListGroupsRequestData request) {
        return call(groups -> groups.listGroups(context, request));
    }

    /// Classic groups, in no particular order.
    public CompletableFuture<List<DescribeGroupsResponseData.DescribedGroup>> describeGroups(
            AuthorizableRequestContext context, List<String> groupIds) {
        return call(groups -> groups.describeGroups(context, groupIds));
    }

    /// Consumer groups (KIP-848), in no particular order.
    public CompletableFuture<List<ConsumerGroupDescribeResponseData.DescribedGroup>> consumerGroupDescribe(
            AuthorizableRequestContext context, List<String> groupIds) {
        return call(groups -> groups.consumerGroupDescribe(context, groupIds));
    }

    public CompletableFuture<DeletableGroupResultCollection> deleteGroups(
            AuthorizableRequestContext context, List<String> groupIds) {
        return call(groups -> groups.deleteGroups(context, groupIds, BufferSupplier.NO_CACHING));
    }

    /// What monitoring wants to know about every group here; worked out when asked, from committed state. Empty
    /// before `__consumer_offsets` exists; fails while a partition of it loads.
    public CompletableFuture<List<GroupStatus>> statuses(ClusterImage image) {
        return coordinator.started()
                ? new GroupStatuses(this, image).all()
                : CompletableFuture.completedFuture(List.of());
    }

    private <T> CompletableFuture<T> call(Function<GroupCoordinator, CompletableFuture<T>> request) {
        return ask(shards -> request.apply(shards.library()));
    }

    <T> CompletableFuture<T> ask(Function<GroupShards, CompletableFuture<T>> request) {
        try {
            return request.apply(coordinator.shards());
        } catch (Throwable e) { // Whatever a request makes the library throw is the answer to that request.
            return CompletableFuture.failedFuture(e);
        }
    }
}
