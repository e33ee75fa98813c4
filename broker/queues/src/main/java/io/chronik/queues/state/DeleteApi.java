package io.chronik.queues.state;

import java.util.List;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.DeleteStateData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData.DeleteStateResult;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteShareGroupStateRequest;
import org.apache.kafka.common.requests.DeleteShareGroupStateResponse;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.server.share.SharePartitionKey;

/// The messages of DeleteShareGroupState.
enum DeleteApi implements StateApi<PartitionData, PartitionResult> {
    API;

    DeleteShareGroupStateRequestData data(Request<PartitionData> request) {
        return new DeleteShareGroupStateRequestData()
                .setGroupId(request.groupId())
                .setTopics(request.topics().stream()
                        .map(topic -> new DeleteStateData()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions()))
                        .toList());
    }

    @Override
    public DeleteShareGroupStateRequest.Builder builder(Request<PartitionData> request) {
        return new DeleteShareGroupStateRequest.Builder(data(request));
    }

    @Override
    public Request<PartitionData> requestIn(ApiMessage data) {
        var request = (DeleteShareGroupStateRequestData) data;
        return new Request<>(
                request.groupId(),
                request.topics().stream()
                        .map(topic -> new OfTopic<>(topic.topicId(), topic.partitions()))
                        .toList());
    }

    @Override
    public AbstractResponse response(List<OfTopic<PartitionResult>> results) {
        return new DeleteShareGroupStateResponse(new DeleteShareGroupStateResponseData()
                .setResults(results.stream()
                        .map(topic -> new DeleteStateResult()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions()))
                        .toList()));
    }

    @Override
    public List<PartitionResult> resultsIn(ApiMessage data) {
        var response = (DeleteShareGroupStateResponseData) data;
        return response.results().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    @Override
    public int partitionOf(PartitionData partition) {
        return partition.partition();
    }

    @Override
    public ApiError errorOf(PartitionResult result) {
        return new ApiError(result.errorCode(), result.errorMessage());
    }

    @Override
    public PartitionResult failure(int partition, ApiError error) {
        return new PartitionResult()
                .setPartition(partition)
                .setErrorCode(error.error().code())
                .setErrorMessage(error.messageWithFallback());
    }

    @Override
    public CoordinatorResult<PartitionResult, CoordinatorRecord> apply(
            StateShard shard, SharePartitionKey key, PartitionData partition) {
        return shard.delete(key, partition);
    }
}
