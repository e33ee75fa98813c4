package io.chronik.queues.state;

import java.util.List;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.WriteStateData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData.WriteStateResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.WriteShareGroupStateRequest;
import org.apache.kafka.common.requests.WriteShareGroupStateResponse;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.server.share.SharePartitionKey;

/// The messages of WriteShareGroupState.
enum WriteApi implements StateApi<PartitionData, PartitionResult> {
    API;

    WriteShareGroupStateRequestData data(Request<PartitionData> request) {
        return new WriteShareGroupStateRequestData()
                .setGroupId(request.groupId())
                .setTopics(request.topics().stream()
                        .map(topic ->
                                new WriteStateData().setTopicId(topic.topicId()).setPartitions(topic.partitions()))
                        .toList());
    }

    @Override
    public WriteShareGroupStateRequest.Builder builder(Request<PartitionData> request) {
        return new WriteShareGroupStateRequest.Builder(data(request));
    }

    @Override
    public Request<PartitionData> requestIn(ApiMessage data) {
        var request = (WriteShareGroupStateRequestData) data;
        return new Request<>(
                request.groupId(),
                request.topics().stream()
                        .map(topic -> new OfTopic<>(topic.topicId(), topic.partitions()))
                        .toList());
    }

    @Override
    public AbstractResponse response(List<OfTopic<PartitionResult>> results) {
        return new WriteShareGroupStateResponse(new WriteShareGroupStateResponseData()
                .setResults(results.stream()
                        .map(topic -> new WriteStateResult()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions()))
                        .toList()));
    }

    @Override
    public List<PartitionResult> resultsIn(ApiMessage data) {
        var response = (WriteShareGroupStateResponseData) data;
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
        return shard.write(key, partition);
    }
}
