package io.chronik.queues.state;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.DeleteStateData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData.DeleteStateResult;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.InitializeStateData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData.InitializeStateResult;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.ReadStateResult;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.ReadStateSummaryData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData.ReadStateSummaryResult;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.WriteStateData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData.WriteStateResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteShareGroupStateRequest;
import org.apache.kafka.common.requests.DeleteShareGroupStateResponse;
import org.apache.kafka.common.requests.InitializeShareGroupStateRequest;
import org.apache.kafka.common.requests.InitializeShareGroupStateResponse;
import org.apache.kafka.common.requests.ReadShareGroupStateRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateResponse;
import org.apache.kafka.common.requests.ReadShareGroupStateSummaryRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateSummaryResponse;
import org.apache.kafka.common.requests.WriteShareGroupStateRequest;
import org.apache.kafka.common.requests.WriteShareGroupStateResponse;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.server.share.SharePartitionKey;

/// One of the five APIs of the share coordinator. Their messages have the same shape but no common type, so this
/// takes them apart and puts them together for code that serves all five.
///
/// @param <Q> the request's data
/// @param <P> what a request says of one partition
/// @param <R> the result for one partition
record StateApi<Q extends ApiMessage, P, R>(
        Function<Request<P>, Q> toData,
        Function<Q, AbstractRequest.Builder<? extends AbstractRequest>> toBuilder,
        Function<Q, Request<P>> toRequest,
        Function<List<OfTopic<R>>, AbstractResponse> toResponse,
        Function<ApiMessage, List<R>> toResults,
        ToIntFunction<P> partitionOf,
        Function<R, ApiError> errorOf,
        FailedResult<R> failedResult,
        Operation<P, R> operation) {
    static final StateApi<
                    InitializeShareGroupStateRequestData,
                    InitializeShareGroupStateRequestData.PartitionData,
                    InitializeShareGroupStateResponseData.PartitionResult>
            INITIALIZE = new StateApi<>(
                    request -> new InitializeShareGroupStateRequestData()
                            .setGroupId(request.groupId())
                            .setTopics(map(
                                    request.topics(),
                                    (id, partitions) -> new InitializeStateData()
                                            .setTopicId(id)
                                            .setPartitions(partitions))),
                    InitializeShareGroupStateRequest.Builder::new,
                    data -> Request.of(
                            data.groupId(),
                            data.topics(),
                            InitializeStateData::topicId,
                            InitializeStateData::partitions),
                    results -> new InitializeShareGroupStateResponse(new InitializeShareGroupStateResponseData()
                            .setResults(
                                    map(results, InitializeShareGroupStateResponse::toResponseInitializeStateResult))),
                    data -> flat(
                            ((InitializeShareGroupStateResponseData) data).results(),
                            InitializeStateResult::partitions),
                    partition -> partition.partition(),
                    result -> new ApiError(result.errorCode(), result.errorMessage()),
                    InitializeShareGroupStateResponse::toErrorResponsePartitionResult,
                    StateShard::initialize);

    static final StateApi<
                    ReadShareGroupStateRequestData,
                    ReadShareGroupStateRequestData.PartitionData,
                    ReadShareGroupStateResponseData.PartitionResult>
            READ = new StateApi<>(
                    request -> new ReadShareGroupStateRequestData()
                            .setGroupId(request.groupId())
                            .setTopics(map(
                                    request.topics(),
                                    (id, partitions) ->
                                            new ReadStateData().setTopicId(id).setPartitions(partitions))),
                    ReadShareGroupStateRequest.Builder::new,
                    data -> Request.of(
                            data.groupId(), data.topics(), ReadStateData::topicId, ReadStateData::partitions),
                    results -> new ReadShareGroupStateResponse(new ReadShareGroupStateResponseData()
                            .setResults(map(results, ReadShareGroupStateResponse::toResponseReadStateResult))),
                    data -> flat(((ReadShareGroupStateResponseData) data).results(), ReadStateResult::partitions),
                    partition -> partition.partition(),
                    result -> new ApiError(result.errorCode(), result.errorMessage()),
                    ReadShareGroupStateResponse::toErrorResponsePartitionResult,
                    StateShard::read);

    static final StateApi<
                    WriteShareGroupStateRequestData,
                    WriteShareGroupStateRequestData.PartitionData,
                    WriteShareGroupStateResponseData.PartitionResult>
            WRITE = new StateApi<>(
                    request -> new WriteShareGroupStateRequestData()
                            .setGroupId(request.groupId())
                            .setTopics(map(
                                    request.topics(),
                                    (id, partitions) ->
                                            new WriteStateData().setTopicId(id).setPartitions(partitions))),
                    WriteShareGroupStateRequest.Builder::new,
                    data -> Request.of(
                            data.groupId(), data.topics(), WriteStateData::topicId, WriteStateData::partitions),
                    results -> new WriteShareGroupStateResponse(new WriteShareGroupStateResponseData()
                            .setResults(map(results, WriteShareGroupStateResponse::toResponseWriteStateResult))),
                    data -> flat(((WriteShareGroupStateResponseData) data).results(), WriteStateResult::partitions),
                    partition -> partition.partition(),
                    result -> new ApiError(result.errorCode(), result.errorMessage()),
                    WriteShareGroupStateResponse::toErrorResponsePartitionResult,
                    StateShard::write);

    static final StateApi<
                    DeleteShareGroupStateRequestData,
                    DeleteShareGroupStateRequestData.PartitionData,
                    DeleteShareGroupStateResponseData.PartitionResult>
            DELETE = new StateApi<>(
                    request -> new DeleteShareGroupStateRequestData()
                            .setGroupId(request.groupId())
                            .setTopics(map(
                                    request.topics(),
                                    (id, partitions) ->
                                            new DeleteStateData().setTopicId(id).setPartitions(partitions))),
                    DeleteShareGroupStateRequest.Builder::new,
                    data -> Request.of(
                            data.groupId(), data.topics(), DeleteStateData::topicId, DeleteStateData::partitions),
                    results -> new DeleteShareGroupStateResponse(new DeleteShareGroupStateResponseData()
                            .setResults(map(results, DeleteShareGroupStateResponse::toResponseDeleteStateResult))),
                    data -> flat(((DeleteShareGroupStateResponseData) data).results(), DeleteStateResult::partitions),
                    partition -> partition.partition(),
                    result -> new ApiError(result.errorCode(), result.errorMessage()),
                    DeleteShareGroupStateResponse::toErrorResponsePartitionResult,
                    StateShard::delete);

    static final StateApi<
                    ReadShareGroupStateSummaryRequestData,
                    ReadShareGroupStateSummaryRequestData.PartitionData,
                    ReadShareGroupStateSummaryResponseData.PartitionResult>
            SUMMARY = new StateApi<>(
                    request -> new ReadShareGroupStateSummaryRequestData()
                            .setGroupId(request.groupId())
                            .setTopics(map(
                                    request.topics(),
                                    (id, partitions) -> new ReadStateSummaryData()
                                            .setTopicId(id)
                                            .setPartitions(partitions))),
                    ReadShareGroupStateSummaryRequest.Builder::new,
                    data -> Request.of(
                            data.groupId(),
                            data.topics(),
                            ReadStateSummaryData::topicId,
                            ReadStateSummaryData::partitions),
                    results -> new ReadShareGroupStateSummaryResponse(new ReadShareGroupStateSummaryResponseData()
                            .setResults(map(
                                    results, ReadShareGroupStateSummaryResponse::toResponseReadStateSummaryResult))),
                    data -> flat(
                            ((ReadShareGroupStateSummaryResponseData) data).results(),
                            ReadStateSummaryResult::partitions),
                    partition -> partition.partition(),
                    result -> new ApiError(result.errorCode(), result.errorMessage()),
                    ReadShareGroupStateSummaryResponse::toErrorResponsePartitionResult,
                    StateShard::summary);

    /// The entries of one topic in a request or response.
    record OfTopic<T>(Uuid topicId, List<T> partitions) {}

    record Request<P>(String groupId, List<OfTopic<P>> topics) {
        static <T, P> Request<P> of(
                String groupId, List<T> topics, Function<T, Uuid> id, Function<T, List<P>> partitions) {
            return new Request<>(
                    groupId,
                    topics.stream()
                            .map(topic -> new OfTopic<>(id.apply(topic), partitions.apply(topic)))
                            .toList());
        }
    }

    interface FailedResult<R> {
        R of(int partition, Errors error, String message);
    }

    interface Operation<P, R> {
        CoordinatorResult<R, CoordinatorRecord> apply(StateShard shard, SharePartitionKey key, P partition);
    }

    static StateApi<?, ?, ?> of(ApiKeys api) {
        return switch (api) {
            case INITIALIZE_SHARE_GROUP_STATE -> INITIALIZE;
            case READ_SHARE_GROUP_STATE -> READ;
            case WRITE_SHARE_GROUP_STATE -> WRITE;
            case DELETE_SHARE_GROUP_STATE -> DELETE;
            case READ_SHARE_GROUP_STATE_SUMMARY -> SUMMARY;
            default -> throw new IllegalArgumentException(api + " is not an API of the share coordinator");
        };
    }

    /// The data of a request for one partition.
    Q data(SharePartitionKey key, P partition) {
        return toData.apply(new Request<>(key.groupId(), List.of(new OfTopic<>(key.topicId(), List.of(partition)))));
    }

    AbstractRequest.Builder<? extends AbstractRequest> builder(Request<P> request) {
        return toBuilder.apply(toData.apply(request));
    }

    @SuppressWarnings("unchecked") // The API decides the type of its data.
    Request<P> requestIn(ApiMessage data) {
        return toRequest.apply((Q) data);
    }

    R failure(int partition, ApiError error) {
        return failedResult.of(partition, error.error(), error.messageWithFallback());
    }

    private static <E, T> List<T> map(List<OfTopic<E>> topics, BiFunction<Uuid, List<E>, T> entry) {
        return topics.stream()
                .map(topic -> entry.apply(topic.topicId(), topic.partitions()))
                .toList();
    }

    /// The results of all topics, in order.
    private static <T, R> List<R> flat(List<T> topics, Function<T, List<R>> partitions) {
        return topics.stream()
                .flatMap(topic -> partitions.apply(topic).stream())
                .toList();
    }
}
