package io.chronik.server.authorization.core;

import static io.chronik.server.authorization.PermissionCheck.concat;
import static io.chronik.server.authorization.PermissionCheck.toResponses;

import io.chronik.api.authorization.Permission;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.PermissionCheck.Rejected;
import io.chronik.server.authorization.Requirement.WhenDenied;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResultCollection;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteRecordsResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.resource.ResourceType;

/// The permissions that producing, fetching and deleting records, and looking up their offsets require.
final class RecordAuthorization {
    private static final short FIRST_PRODUCE_BY_ID = 13;
    private static final Permission READ = Permission.of(ResourceType.TOPIC, AclOperation.READ);
    private static final Permission WRITE = Permission.of(ResourceType.TOPIC, AclOperation.WRITE);
    private static final Permission DELETE = Permission.of(ResourceType.TOPIC, AclOperation.DELETE);
    private static final Permission DESCRIBE = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
    private static final Permission WRITE_TRANSACTION =
            Permission.of(ResourceType.TRANSACTIONAL_ID, AclOperation.WRITE);

    private RecordAuthorization() {}

    static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(produce(), fetch(), listOffsets(), offsetForLeaderEpoch(), deleteRecords(), producers());
    }

    private static ApiAuthorization<ProduceRequestData, ProduceResponseData> produce() {
        return ApiAuthorization.of(
                ApiKeys.PRODUCE,
                PermissionCheck.wholeRequest(WRITE_TRANSACTION, request -> {
                    String transaction = request.data().transactionalId();
                    return transaction == null || !RequestUtils.hasTransactionalRecords((ProduceRequest) request.body())
                            ? null
                            : WRITE_TRANSACTION.on(transaction);
                }),
                PermissionCheck.eachPartChecked(
                        List.of(WRITE),
                        ProduceRequestData::topicData,
                        (topic, request) -> request.checkTopic(
                                WRITE, request.version() >= FIRST_PRODUCE_BY_ID, topic.name(), topic.topicId()),
                        false,
                        (response, rejections) -> toResponses(rejections, RecordAuthorization::rejectedProduce)
                                .forEach(response.responses()::add)));
    }

    private static TopicProduceResponse rejectedProduce(TopicProduceData topic, Errors error) {
        return new TopicProduceResponse()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitionResponses(topic.partitionData().stream()
                        .map(partition -> new PartitionProduceResponse()
                                .setIndex(partition.index())
                                .setErrorCode(error.code())
                                .setBaseOffset(ProduceResponse.INVALID_OFFSET))
                        .toList());
    }

    /// A fetch session reads topics that the request does not name, so the fetch handler itself authorizes each
    /// topic on every fetch. This entry only documents the requirement.
    private static ApiAuthorization<?, ?> fetch() {
        return ApiAuthorization.of(ApiKeys.FETCH, new PermissionCheck<>(READ, WhenDenied.REJECT_PART, _ -> {}));
    }

    private static ApiAuthorization<?, ?> listOffsets() {
        return ApiAuthorization.of(
                ApiKeys.LIST_OFFSETS,
                PermissionCheck.eachPart(
                        DESCRIBE,
                        ListOffsetsRequestData::topics,
                        ListOffsetsTopic::name,
                        (ListOffsetsResponseData response, List<Rejected<ListOffsetsTopic>> rejections) ->
                                response.setTopics(concat(
                                        response.topics(),
                                        toResponses(rejections, RecordAuthorization::rejectedListOffsets)))));
    }

    private static ListOffsetsTopicResponse rejectedListOffsets(ListOffsetsTopic topic, Errors error) {
        return new ListOffsetsTopicResponse()
                .setName(topic.name())
                .setPartitions(topic.partitions().stream()
                        .map(partition -> new ListOffsetsPartitionResponse()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code()))
                        .toList());
    }

    private static ApiAuthorization<?, ?> offsetForLeaderEpoch() {
        return ApiAuthorization.of(
                ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                PermissionCheck.eachPart(
                        DESCRIBE.orOnCluster(AclOperation.CLUSTER_ACTION),
                        OffsetForLeaderEpochRequestData::topics,
                        OffsetForLeaderTopic::topic,
                        (OffsetForLeaderEpochResponseData response, List<Rejected<OffsetForLeaderTopic>> rejections) ->
                                response.topics()
                                        .addAll(toResponses(rejections, RecordAuthorization::rejectedEpochLookup))));
    }

    private static OffsetForLeaderTopicResult rejectedEpochLookup(OffsetForLeaderTopic topic, Errors error) {
        return new OffsetForLeaderTopicResult()
                .setTopic(topic.topic())
                .setPartitions(topic.partitions().stream()
                        .map(partition -> new EpochEndOffset()
                                .setPartition(partition.partition())
                                .setErrorCode(error.code()))
                        .toList());
    }

    private static ApiAuthorization<?, ?> deleteRecords() {
        return ApiAuthorization.administrative(
                ApiKeys.DELETE_RECORDS,
                TopicChanges.READER,
                PermissionCheck.eachPart(
                        DELETE,
                        DeleteRecordsRequestData::topics,
                        DeleteRecordsTopic::name,
                        (DeleteRecordsResponseData response, List<Rejected<DeleteRecordsTopic>> rejections) ->
                                response.topics()
                                        .addAll(toResponses(rejections, RecordAuthorization::rejectedDeletion))));
    }

    private static DeleteRecordsTopicResult rejectedDeletion(DeleteRecordsTopic topic, Errors error) {
        return new DeleteRecordsTopicResult()
                .setName(topic.name())
                .setPartitions(new DeleteRecordsPartitionResultCollection(topic.partitions().stream()
                        .map(partition -> new DeleteRecordsPartitionResult()
                                .setPartitionIndex(partition.partitionIndex())
                                .setLowWatermark(DeleteRecordsResponse.INVALID_LOW_WATERMARK)
                                .setErrorCode(error.code()))
                        .iterator()));
    }

    private static ApiAuthorization<?, ?> producers() {
        return ApiAuthorization.of(
                ApiKeys.DESCRIBE_PRODUCERS,
                PermissionCheck.eachPart(
                        READ,
                        DescribeProducersRequestData::topics,
                        (TopicRequest topic) -> Topic.isValid(topic.name()) ? topic.name() : null,
                        (DescribeProducersResponseData response, List<Rejected<TopicRequest>> rejections) ->
                                response.setTopics(concat(
                                        response.topics(),
                                        toResponses(rejections, RecordAuthorization::rejectedProducers)))));
    }

    private static TopicResponse rejectedProducers(TopicRequest topic, Errors error) {
        return new TopicResponse()
                .setName(topic.name())
                .setPartitions(topic.partitionIndexes().stream()
                        .map(partition -> new PartitionResponse()
                                .setPartitionIndex(partition)
                                .setErrorCode(error.code())
                                .setErrorMessage(error.message()))
                        .toList());
    }
}
