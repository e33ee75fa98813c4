package io.chronik.queues.state;

import java.util.List;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.PartitionData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.ReadStateSummaryData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData.PartitionResult;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData.ReadStateSummaryResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.ReadShareGroupStateSummaryRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateSummaryResponse;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.server.share.SharePartitionKey;

/// The messages of ReadShareGroupStateSummary.
enum SummaryApi implements StateApi<PartitionData, PartitionResult> {
    API;

    ReadShareGroupStateSummaryRequestData data(Request<PartitionData> request) {
        return new ReadShareGroupStateSummaryRequestData()
                .setGroupId(request.groupId())
                .setTopics(request.topics().stream()
                        .map(topic -> new ReadStateSummaryData()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions()))
                        .toList());
    }

    @Override
    public ReadShareGroupStateSummaryRequest.Builder builder(Request<PartitionData> request) {
        return new ReadShareGroupStateSummaryRequest.Builder(data(request));
    }

    @Override
    public Request<PartitionData> requestIn(ApiMessage data) {
        var request = (ReadShareGroupStateSummaryRequestData) data;
        return new Request<>(
                request.groupId(),
                request.topics().stream()
                        .map(topic -> new OfTopic<>(topic.topicId(), topic.partitions()))
                        .toList());
    }

    @Override
    public AbstractResponse response(List<OfTopic<PartitionResult>> results) {
        return new ReadShareGroupStateSummaryResponse(new ReadShareGroupStateSummaryResponseData()
                .setResults(results.stream()
                        .map(topic -> new ReadStateSummaryResult()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions()))
                        .toList()));
    }

    @Override
    public List<PartitionResult> resultsIn(ApiMessage data) {
        var response = (ReadShareGroupStateSummaryResponseData) data;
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
        return shard.summary(key, partition);
    }
}
