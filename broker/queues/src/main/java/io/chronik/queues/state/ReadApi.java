package io.chronik.queues.state;

import java.util.List;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.ReadStateResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.ReadShareGroupStateRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateResponse;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.server.share.SharePartitionKey;

/// The messages of ReadShareGroupState.
enum ReadApi implements StateApi<PartitionData, PartitionResult> {
    API;

    ReadShareGroupStateRequestData data(Request<PartitionData> request) {
        return new ReadShareGroupStateRequestData()
                .setGroupId(request.groupId())
                .setTopics(request.topics().stream()
                        .map(topic ->
                                new ReadStateData().setTopicId(topic.topicId()).setPartitions(topic.partitions()))
                        .toList());
    }

    @Override
    public ReadShareGroupStateRequest.Builder builder(Request<PartitionData> request) {
        return new ReadShareGroupStateRequest.Builder(data(request));
    }

    @Override
    public Request<PartitionData> requestIn(ApiMessage data) {
        var request = (ReadShareGroupStateRequestData) data;
        return new Request<>(
                request.groupId(),
                request.topics().stream()
                        .map(topic -> new OfTopic<>(topic.topicId(), topic.partitions()))
                        .toList());
    }

    @Override
    public AbstractResponse response(List<OfTopic<PartitionResult>> results) {
        return new ReadShareGroupStateResponse(new ReadShareGroupStateResponseData()
                .setResults(results.stream()
                        .map(topic -> new ReadStateResult()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions()))
                        .toList()));
    }

    @Override
    public List<PartitionResult> resultsIn(ApiMessage data) {
        var response = (ReadShareGroupStateResponseData) data;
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
        return shard.read(key, partition);
    }
}
