package io.chronik.groups.coordinator;

import io.chronik.groups.coordinator.request.RequestTexts;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescriptionStatus;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.StreamsInvalidTopologyException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;
import org.apache.kafka.coordinator.common.runtime.CoordinatorOperationExceptionHelper;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.GroupMetadataManager;
import org.apache.kafka.coordinator.group.streams.StreamsGroup;
import org.apache.kafka.coordinator.group.streams.StreamsGroupTopologyDescriptionConverter;
import org.apache.kafka.coordinator.group.streams.StreamsTopology;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The streams groups (KIP-1071) among [Groups], and the descriptions of their topologies (KIP-1331). Threads, futures
/// and errors are as there.
public record StreamsGroups(Groups groups) {
    /// What fits into one record of `__consumer_offsets` by default.
    static final int MAX_TOPOLOGY_BYTES = 1_000_000;
    /// About 5,000 processors. It leaves room for the topology in a record of 1 MiB.
    static final int MAX_DESCRIPTION_BYTES = 512 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(StreamsGroups.class);
    private static final short FIRST_HEARTBEAT_WITH_DESCRIPTIONS = 1;

    /// @param missingTopics the internal topics that the group is waiting for, which the caller should create
    public record Heartbeat(StreamsGroupHeartbeatResponseData response, List<CreatableTopic> missingTopics) {}

    public CompletableFuture<Heartbeat> heartbeat(
            AuthorizableRequestContext context, StreamsGroupHeartbeatRequestData request) {
        return groups.ask(shards -> {
            RequestTexts.check(request);
            RequestTexts.check("client id", context.clientId(), 0);
            if (request.topology() != null) checkSize(request.topology());
            return new StreamsAdmission(shards.admission())
                    .heartbeat(
                            request, context.clientId(), () -> shards.library().streamsGroupHeartbeat(context, request))
                    .thenApply(result -> {
                        StreamsGroupHeartbeatResponseData response = result.data();
                        FailedLeaves.STREAMS.onHeartbeat(
                                shards.library(),
                                request.groupId(),
                                request.memberId(),
                                request.memberEpoch(),
                                response.errorCode());
                        if (context.requestVersion() >= FIRST_HEARTBEAT_WITH_DESCRIPTIONS && canDescribe(response))
                            response.setTopologyDescriptionRequired(topology(shards, request.groupId())
                                    .filter(topology -> topology.requestsDescription(shards.nowMs()))
                                    .isPresent());
                        return new Heartbeat(response, List.copyOf(new TreeMap<>(result.creatableTopics()).values()));
                    });
        });
    }

    private static void checkSize(StreamsGroupHeartbeatRequestData.Topology topology) {
        int sizeBytes = topology.size(new ObjectSerializationCache(), (short) 0);
        if (sizeBytes > MAX_TOPOLOGY_BYTES)
            throw new StreamsInvalidTopologyException("The topology has " + sizeBytes + " bytes, and the limit is "
                    + MAX_TOPOLOGY_BYTES + ". Split the application, or use group.protocol=classic.");
    }

    /// Whether the member stays in the group and runs the group's topology.
    private static boolean canDescribe(StreamsGroupHeartbeatResponseData response) {
        byte stale = StreamsGroupHeartbeatResponse.Status.STALE_TOPOLOGY.code();
        return response.errorCode() == Errors.NONE.code()
                && response.memberEpoch() >= 0
                && (response.status() == null
                        || response.status().stream().noneMatch(status -> status.statusCode() == stale));
    }

    /// The groups' descriptions, in no particular order.
    public CompletableFuture<List<DescribedGroup>> describe(
            AuthorizableRequestContext context, List<String> groupIds, boolean withDescriptions) {
        return groups.ask(shards -> shards.library()
                .streamsGroupDescribe(context, groupIds, false)
                .thenApply(described -> {
                    for (DescribedGroup group : described) {
                        if (withDescriptions && group.errorCode() == Errors.NONE.code())
                            group.setTopologyDescriptionStatus(
                                    attachDescription(shards, group).id());
                    }
                    return described;
                }));
    }

    private static StreamsGroupTopologyDescriptionStatus attachDescription(GroupShards shards, DescribedGroup group) {
        try {
            topology(shards, group.groupId())
                    .flatMap(StoredTopology::description)
                    .ifPresent(group::setTopologyDescription);
        } catch (RuntimeException e) {
            LOG.atWarn().addKeyValue("group", group.groupId()).setCause(e).log("A topology description is unreadable");
            return StreamsGroupTopologyDescriptionStatus.ERROR;
        }
        return group.topologyDescription() == null
                ? StreamsGroupTopologyDescriptionStatus.NOT_STORED
                : StreamsGroupTopologyDescriptionStatus.AVAILABLE;
    }

    /// Stores the description that a member has sent. Completes when it is committed.
    public CompletableFuture<StreamsGroupTopologyDescriptionUpdateResponseData> updateDescription(
            StreamsGroupTopologyDescriptionUpdateRequestData request) {
        return groups.ask(shards -> {
                    if (request.memberId().isBlank() || request.groupId().isBlank())
                        throw new InvalidRequestException("The group id and the member id must not be empty.");
                    RequestTexts.check(request);
                    int sizeBytes = request.topologyDescription().size(new ObjectSerializationCache(), (short) 0);
                    return CoordinatorInternals.runtime(shards.library())
                            .scheduleReadOperation(
                                    "check-topology-description",
                                    partitionOf(shards, request.groupId()),
                                    (shard, committedOffset) -> topologyOf(shard, request, committedOffset))
                            .thenCompose(_ -> store(shards, request, encoded(request, sizeBytes)));
                })
                .handle((_, failure) -> failure == null
                        ? new StreamsGroupTopologyDescriptionUpdateResponseData()
                        : rejection(request.groupId(), Errors.maybeUnwrapException(failure)));
    }

    private static byte[] encoded(StreamsGroupTopologyDescriptionUpdateRequestData request, int sizeBytes) {
        if (sizeBytes > MAX_DESCRIPTION_BYTES)
            throw new PolicyViolationException("The topology description has " + sizeBytes + " bytes, and at most "
                    + MAX_DESCRIPTION_BYTES + " are stored. The application runs without it.");
        return StoredTopology.encode(StreamsGroupTopologyDescriptionConverter.toDescribeResponse(
                StreamsGroupTopologyDescriptionConverter.fromRequest(request.topologyDescription())));
    }

    private static CompletableFuture<Void> store(
            GroupShards shards, StreamsGroupTopologyDescriptionUpdateRequestData request, byte[] description) {
        String groupId = request.groupId();
        return new StreamsAdmission(shards.admission())
                .description(
                        groupId,
                        description.length,
                        () -> CoordinatorInternals.runtime(shards.library())
                                .<Void>scheduleWriteOperation(
                                        "store-topology-description", partitionOf(shards, groupId), shard -> {
                                            StreamsTopology topology =
                                                    topologyOf(shard, request, SnapshotRegistry.LATEST_EPOCH);
                                            return new CoordinatorResult<>(
                                                    List.of(StoredTopology.record(groupId, topology, description)));
                                        }));
    }

    /// Throws unless, at `offset`, the sender is a member and the group's topology has the epoch that it describes.
    private static StreamsTopology topologyOf(
            GroupCoordinatorShard shard, StreamsGroupTopologyDescriptionUpdateRequestData request, long offset) {
        shard.validateStreamsGroupTopologyDescriptionUpdate(
                request.groupId(), request.memberId(), request.topologyEpoch(), offset);
        GroupMetadataManager state = CoordinatorInternals.groups(shard);
        return ((StreamsGroup) state.group(request.groupId(), offset))
                .topology()
                .orElseThrow(Errors.GROUP_ID_NOT_FOUND::exception);
    }

    private static StreamsGroupTopologyDescriptionUpdateResponseData rejection(String groupId, Throwable failure) {
        Throwable cause = failure instanceof PolicyViolationException || failure instanceof RecordTooLargeException
                ? Errors.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED.exception(failure.getMessage())
                : failure;
        return CoordinatorOperationExceptionHelper.handleOperationException(
                "store-topology-description",
                groupId,
                cause,
                (error, message) -> new StreamsGroupTopologyDescriptionUpdateResponseData()
                        .setErrorCode(error.code())
                        .setErrorMessage(message),
                LOG);
    }

    private static Optional<StoredTopology> topology(GroupShards shards, String groupId) {
        return Optional.ofNullable(shards.admission().ledgerOf(groupId)).flatMap(ledger -> ledger.topology(groupId));
    }

    private static TopicPartition partitionOf(GroupShards shards, String groupId) {
        return new TopicPartition(
                Topic.GROUP_METADATA_TOPIC_NAME, shards.library().partitionFor(groupId));
    }
}
