package io.chronik.queues.state;

import java.util.List;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.InitializeStateData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData.InitializeStateResult;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.InitializeShareGroupStateRequest;
import org.apache.kafka.common.requests.InitializeShareGroupStateResponse;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.server.share.SharePartitionKey;

/// The messages of InitializeShareGroupState.
enum InitializeApi implements StateApi<PartitionData, PartitionResult> {
    API;

    InitializeShareGroupStateRequestData data(Request<PartitionData> request) {
        return new InitializeShareGroupStateRequestData()
                .setGroupId(request.groupId())
                .setTopics(request.topics().stream()
                        .map(topic -> new InitializeStateData()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions()))
                        .toList());
    }

    @Override
    public InitializeShareGroupStateRequest.Builder builder(Request<PartitionData> request) {
        return new InitializeShareGroupStateRequest.Builder(data(request));
    }

    @Override
    public Request<PartitionData> requestIn(ApiMessage data) {
        var request = (InitializeShareGroupStateRequestData) data;
        return new Request<>(
                request.groupId(),
                request.topics().stream()
                        .map(topic -> new OfTopic<>(topic.topicId(), topic.partitions()))
                        .toList());
    }

    @Override
    public AbstractResponse response(List<OfTopic<PartitionResult>> results) {
        return new InitializeShareGroupStateResponse(new InitializeShareGroupStateResponseData()
                .setResults(results.stream()
                        .map(topic -> new InitializeStateResult()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions()))
                        .toList()));
    }

    @Override
    public List<PartitionResult> resultsIn(ApiMessage data) {
        var response = (InitializeShareGroupStateResponseData) data;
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
        return shard.initialize(key, partition);
    }
}
