package io.chronik.groups.share;

import io.chronik.api.request.ApiHandler;
import io.chronik.groups.api.GroupAdminHandlers;
import io.chronik.groups.coordinator.ShareGroups;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.net.ClientRequest;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.api.AuthorizedOperations;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.partitions.coordinator.Results;
import io.chronik.quorum.controller.MetadataService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.AlterShareGroupOffsetsResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.DeleteShareGroupOffsetsResponse;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.ShareGroupDescribeResponse;
import org.apache.kafka.common.requests.ShareGroupHeartbeatResponse;

/// Handles ShareGroupHeartbeat, ShareGroupDescribe, and the requests to describe, alter and delete a share group's
/// offsets. They are always advertised, and rejected while the cluster's `share.version` is 0.
public final class ShareGroupApis implements ApiHandler {
    private static final int MAX_MEMBER_ID_LENGTH = 36;

    private final ShareGroups groups;
    private final CoordinatorTopic offsetsTopic;
    private final MetadataService metadata;

    public ShareGroupApis(ShareGroups groups, Coordinators coordinators, MetadataService metadata) {
        this.groups = groups;
        this.offsetsTopic = coordinators.topic(CoordinatorType.GROUP);
        this.metadata = metadata;
    }

    @Override
    public void handle(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        call.replyWith(() -> switch (request.body().data()) {
            case ShareGroupHeartbeatRequestData asked -> heartbeat(call, asked);
            case ShareGroupDescribeRequestData asked -> describe(call, asked);
            case DescribeShareGroupOffsetsRequestData asked -> describeOffsets(call, asked);
            case AlterShareGroupOffsetsRequestData asked -> alterOffsets(call, asked);
            case DeleteShareGroupOffsetsRequestData asked -> deleteOffsets(call, asked);
            default -> throw new IllegalArgumentException(request.header().apiKey() + " is not a share group API");
        });
    }

    private CompletableFuture<AbstractResponse> heartbeat(
            CoordinatorRequest call, ShareGroupHeartbeatRequestData asked) {
        if (asked.memberId().isEmpty() || asked.memberId().length() > MAX_MEMBER_ID_LENGTH) {
            throw new InvalidRequestException("A member id has 1 to " + MAX_MEMBER_ID_LENGTH + " characters.");
        }
        return served(
                        () -> groups.heartbeat(call.context(), asked),
                        error -> new ShareGroupHeartbeatResponseData()
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message()))
                .thenApply(ShareGroupHeartbeatResponse::new);
    }

    private CompletableFuture<AbstractResponse> describe(CoordinatorRequest call, ShareGroupDescribeRequestData asked) {
        return served(
                        () -> groups.describe(call.context(), asked.groupIds()),
                        error -> asked.groupIds().stream()
                                .map(groupId -> new DescribedGroup()
                                        .setGroupId(groupId)
                                        .setErrorCode(error.error().code())
                                        .setErrorMessage(error.message()))
                                .toList())
                .thenApply(described -> {
                    for (DescribedGroup group : described) {
                        if (asked.includeAuthorizedOperations() && group.errorCode() == Errors.NONE.code())
                            group.setAuthorizedOperations(AuthorizedOperations.GROUP);
                    }
                    return new ShareGroupDescribeResponse(new ShareGroupDescribeResponseData()
                            .setGroups(
                                    GroupAdminHandlers.inOrder(asked.groupIds(), described, DescribedGroup::groupId)));
                });
    }

    private CompletableFuture<AbstractResponse> describeOffsets(
            CoordinatorRequest call, DescribeShareGroupOffsetsRequestData asked) {
        List<CompletableFuture<DescribeShareGroupOffsetsResponseGroup>> described = new ArrayList<>();
        for (var group : asked.groups()) {
            described.add(served(
                    () -> groups.describeOffsets(call.context(), group),
                    error -> new DescribeShareGroupOffsetsResponseGroup()
                            .setGroupId(group.groupId())
                            .setErrorCode(error.error().code())
                            .setErrorMessage(error.messageWithFallback())));
        }
        return Results.ofAll(described)
                .thenApply(all -> new DescribeShareGroupOffsetsResponse(
                        new DescribeShareGroupOffsetsResponseData().setGroups(all)));
    }

    /// Kafka's coordinator would record a negative partition in the group, which could then never be deleted.
    private CompletableFuture<AbstractResponse> alterOffsets(
            CoordinatorRequest call, AlterShareGroupOffsetsRequestData asked) {
        AlterShareGroupOffsetsRequestData valid = asked.duplicate();
        valid.topics().forEach(topic -> topic.partitions().removeIf(partition -> partition.partitionIndex() < 0));
        return served(
                        () -> groups.alterOffsets(call.context(), valid),
                        error -> AlterShareGroupOffsetsRequest.getErrorResponseData(error.error(), error.message()))
                .thenApply(altered -> {
                    for (var topic : asked.topics()) {
                        var result = altered.responses().find(topic.topicName());
                        if (result == null) continue;
                        for (var partition : topic.partitions()) {
                            if (partition.partitionIndex() < 0)
                                result.partitions()
                                        .add(ShareAuthorization.notAltered(
                                                partition.partitionIndex(), Errors.UNKNOWN_TOPIC_OR_PARTITION));
                        }
                    }
                    // As in Kafka, unknown topics come first.
                    altered.responses()
                            .sort(Comparator.comparing(topic -> !topic.topicId().equals(Uuid.ZERO_UUID)));
                    return new AlterShareGroupOffsetsResponse(altered);
                });
    }

    private CompletableFuture<AbstractResponse> deleteOffsets(
            CoordinatorRequest call, DeleteShareGroupOffsetsRequestData asked) {
        return served(
                        () -> groups.deleteOffsets(call.context(), asked),
                        error -> DeleteShareGroupOffsetsRequest.getErrorDeleteResponseData(
                                error.error(), error.message()))
                .thenApply(DeleteShareGroupOffsetsResponse::new);
    }

    /// `rejection` makes the response for a failure. It keeps the message, which the request's generic error drops.
    private <T> CompletableFuture<T> served(Supplier<CompletableFuture<T>> request, Function<ApiError, T> rejection) {
        try {
            FeatureUpdates.requireEnabled(metadata.image(), FeatureUpdates.SHARE_GROUPS, "A share group");
        } catch (UnsupportedVersionException disabled) {
            return CompletableFuture.completedFuture(rejection.apply(ApiError.fromThrowable(disabled)));
        }
        return offsetsTopic
                .ready()
                .thenCompose(_ -> request.get())
                .exceptionallyCompose(failure -> ErrorResponses.causeOf(failure) instanceof ApiException known
                        ? CompletableFuture.completedFuture(rejection.apply(ApiError.fromThrowable(known)))
                        : CompletableFuture.failedFuture(failure));
    }
}
