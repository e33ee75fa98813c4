package io.chronik.groups.streams;

import io.chronik.api.request.ApiHandler;
import io.chronik.groups.api.GroupAdminHandlers;
import io.chronik.groups.api.GroupApis;
import io.chronik.groups.coordinator.StreamsGroups;
import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.net.ClientRequest;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.api.AuthorizedOperations;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.quorum.controller.MetadataService;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.StreamsGroupDescribeResponse;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;
import org.apache.kafka.common.requests.StreamsGroupTopologyDescriptionUpdateResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Handles StreamsGroupHeartbeat, StreamsGroupDescribe and StreamsGroupTopologyDescriptionUpdate.
public final class StreamsApis implements ApiHandler {
    private static final Logger LOG = LoggerFactory.getLogger(StreamsApis.class);
    private static final byte MISSING_INTERNAL_TOPICS =
            StreamsGroupHeartbeatResponse.Status.MISSING_INTERNAL_TOPICS.code();

    private final RateLimitedLogger disabledLog = new RateLimitedLogger(LOG, Level.WARN);
    private final GroupApis consumers;
    private final StreamsGroups groups;
    private final CoordinatorTopic offsetsTopic;
    private final MetadataService metadata;
    private final StreamsTopicCreator topics;

    public StreamsApis(
            GroupApis consumers, Coordinators coordinators, MetadataService metadata, StreamsTopicCreator topics) {
        this.consumers = consumers;
        this.groups = new StreamsGroups(consumers.groups());
        this.offsetsTopic = coordinators.topic(CoordinatorType.GROUP);
        this.metadata = metadata;
        this.topics = topics;
    }

    @Override
    public void handle(ClientRequest request) {
        try {
            requireEnabled();
        } catch (UnsupportedVersionException disabled) {
            rejectAsDisabled(request, disabled);
            return;
        }
        switch (request.body().data()) {
            case StreamsGroupHeartbeatRequestData data -> heartbeat(consumers.recorded(request), data);
            case StreamsGroupDescribeRequestData data -> describe(new CoordinatorRequest(request), data);
            case StreamsGroupTopologyDescriptionUpdateRequestData data ->
                new CoordinatorRequest(request)
                        .replyWith(
                                offsetsTopic,
                                () -> groups.updateDescription(data)
                                        .thenApply(StreamsGroupTopologyDescriptionUpdateResponse::new));
            default -> throw new IllegalArgumentException(request.header().apiKey() + " is not a streams group API");
        }
    }

    private void requireEnabled() {
        if (!consumers.groups().settings().servesStreamsProtocol())
            throw new UnsupportedVersionException(
                    "Streams groups are disabled. Add streams to group.coordinator.rebalance.protocols.");
        FeatureUpdates.requireEnabled(metadata.image(), FeatureUpdates.STREAMS_GROUPS, "A streams group");
    }

    /// Kafka Streams replaces the message of this error with its own, so the reason is also logged.
    private void rejectAsDisabled(ClientRequest request, UnsupportedVersionException disabled) {
        String reason = disabled.getMessage();
        AbstractResponse response = request.body().getErrorResponse(disabled);
        switch (response.data()) {
            case StreamsGroupHeartbeatResponseData data -> {
                data.setErrorMessage(reason);
                disabledLog
                        .line()
                        .addKeyValue("client", request.header().clientId())
                        .addKeyValue("reason", reason)
                        .log("Rejected a member of a streams group");
            }
            case StreamsGroupDescribeResponseData data -> data.groups().forEach(group -> group.setErrorMessage(reason));
            case StreamsGroupTopologyDescriptionUpdateResponseData data -> data.setErrorMessage(reason);
            default -> {}
        }
        request.reply(response);
    }

    private void heartbeat(ClientRequest request, StreamsGroupHeartbeatRequestData data) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        call.replyWith(() -> problem(data)
                .map(CompletableFuture::<StreamsGroups.Heartbeat>failedFuture)
                .orElseGet(() -> offsetsTopic.ready().thenCompose(_ -> groups.heartbeat(call.context(), data)))
                .thenApply(heartbeat -> withTopicsCreated(request, data.groupId(), heartbeat))
                .exceptionallyCompose(StreamsApis::withMessage)
                .thenApply(StreamsGroupHeartbeatResponse::new));
    }

    private static Optional<ApiException> problem(StreamsGroupHeartbeatRequestData data) {
        return Optional.ofNullable(data.topology())
                .flatMap(TopologyChecks::problem)
                .map(Errors.STREAMS_INVALID_TOPOLOGY::exception)
                .or(() -> Optional.ofNullable(data.clientTags())
                        .flatMap(tags -> TopologyChecks.repeated(tags, tag -> tag.key()))
                        .map(key -> Errors.INVALID_REQUEST.exception("The client tag " + key + " is given twice.")));
    }

    /// The request's generic error response has no message.
    private static CompletableFuture<StreamsGroupHeartbeatResponseData> withMessage(Throwable failure) {
        return ErrorResponses.causeOf(failure) instanceof ApiException rejected
                ? CompletableFuture.completedFuture(new StreamsGroupHeartbeatResponseData()
                        .setErrorCode(Errors.forException(rejected).code())
                        .setErrorMessage(rejected.getMessage()))
                : CompletableFuture.failedFuture(failure);
    }

    private StreamsGroupHeartbeatResponseData withTopicsCreated(
            ClientRequest request, String groupId, StreamsGroups.Heartbeat heartbeat) {
        StreamsGroupHeartbeatResponseData response = heartbeat.response();
        topics.create(request, groupId, heartbeat.missingTopics())
                .ifPresent(obstacle -> response.status().stream()
                        .filter(status -> status.statusCode() == MISSING_INTERNAL_TOPICS)
                        .forEach(status -> status.setStatusDetail(status.statusDetail() + "; " + obstacle)));
        return response;
    }

    /// A group that is named twice is described once, because its topology can be large.
    private void describe(CoordinatorRequest call, StreamsGroupDescribeRequestData data) {
        List<String> groupIds = List.copyOf(new LinkedHashSet<>(data.groupIds()));
        call.replyWith(
                offsetsTopic,
                () -> groups.describe(call.context(), groupIds, data.includeTopologyDescription())
                        .thenApply(described -> {
                            if (data.includeAuthorizedOperations()) {
                                described.stream()
                                        .filter(group -> group.errorCode() == Errors.NONE.code())
                                        .forEach(group -> group.setAuthorizedOperations(AuthorizedOperations.GROUP));
                            }
                            return new StreamsGroupDescribeResponse(new StreamsGroupDescribeResponseData()
                                    .setGroups(
                                            GroupAdminHandlers.inOrder(groupIds, described, group -> group.groupId())));
                        }));
    }
}
