package io.chronik.server.security.rights;

import static io.chronik.server.security.rights.Step.joined;

import io.chronik.server.security.rights.Need.Without;
import io.chronik.server.security.rights.Step.Refused;
import java.util.List;
import java.util.function.BiFunction;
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
final class RecordRows {
    private static final short FIRST_PRODUCE_BY_ID = 13;
    private static final Right READ = Right.of(ResourceType.TOPIC, AclOperation.READ);
    private static final Right WRITE = Right.of(ResourceType.TOPIC, AclOperation.WRITE);
    private static final Right DELETE = Right.of(ResourceType.TOPIC, AclOperation.DELETE);
    private static final Right DESCRIBE = Right.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
    private static final Right WRITE_TRANSACTION = Right.of(ResourceType.TRANSACTIONAL_ID, AclOperation.WRITE);

    private RecordRows() {}

    static Stream<Row<?, ?>> all() {
        return Stream.of(produce(), fetch(), listOffsets(), offsetForLeaderEpoch(), deleteRecords(), producers());
    }

    private static Row<ProduceRequestData, ProduceResponseData> produce() {
        return Row.of(
                ApiKeys.PRODUCE,
                Step.whole(WRITE_TRANSACTION, passage -> {
                    String transaction = passage.asked().transactionalId();
                    return transaction == null || !RequestUtils.hasTransactionalRecords((ProduceRequest) passage.body())
                            ? null
                            : WRITE_TRANSACTION.on(transaction);
                }),
                Step.checkedParts(
                        List.of(WRITE),
                        ProduceRequestData::topicData,
                        (topic, passage) -> passage.checkTopic(
                                WRITE, passage.version() >= FIRST_PRODUCE_BY_ID, topic.name(), topic.topicId()),
                        false,
                        (answer, refused) -> refused.forEach(one -> answer.responses()
                                .add(new TopicProduceResponse()
                                        .setName(one.part().name())
                                        .setTopicId(one.part().topicId())
                                        .setPartitionResponses(one.part().partitionData().stream()
                                                .map(partition -> new PartitionProduceResponse()
                                                        .setIndex(partition.index())
                                                        .setErrorCode(
                                                                one.error().code())
                                                        .setBaseOffset(ProduceResponse.INVALID_OFFSET))
                                                .toList())))));
    }

    /// A fetch session reads topics that the request does not name, so the fetch handler itself authorizes each
    /// topic on every fetch. This entry only documents the requirement.
    private static Row<?, ?> fetch() {
        return Row.of(ApiKeys.FETCH, new Step<>(List.of(new Need(READ, Without.PART_REFUSED)), _ -> {}));
    }

    private static Row<?, ?> listOffsets() {
        return Row.of(
                ApiKeys.LIST_OFFSETS,
                Step.parts(
                        DESCRIBE,
                        ListOffsetsRequestData::topics,
                        ListOffsetsTopic::name,
                        (ListOffsetsResponseData answer, List<Refused<ListOffsetsTopic>> refused) ->
                                answer.setTopics(joined(
                                        answer.topics(),
                                        each(
                                                refused,
                                                (topic, error) -> new ListOffsetsTopicResponse()
                                                        .setName(topic.name())
                                                        .setPartitions(topic.partitions().stream()
                                                                .map(partition -> new ListOffsetsPartitionResponse()
                                                                        .setPartitionIndex(partition.partitionIndex())
                                                                        .setErrorCode(error.code()))
                                                                .toList()))))));
    }

    private static Row<?, ?> offsetForLeaderEpoch() {
        return Row.of(
                ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                Step.parts(
                        DESCRIBE.orOnCluster(AclOperation.CLUSTER_ACTION),
                        OffsetForLeaderEpochRequestData::topics,
                        OffsetForLeaderTopic::topic,
                        (OffsetForLeaderEpochResponseData answer, List<Refused<OffsetForLeaderTopic>> refused) ->
                                answer.topics()
                                        .addAll(each(
                                                refused,
                                                (topic, error) -> new OffsetForLeaderTopicResult()
                                                        .setTopic(topic.topic())
                                                        .setPartitions(topic.partitions().stream()
                                                                .map(partition -> new EpochEndOffset()
                                                                        .setPartition(partition.partition())
                                                                        .setErrorCode(error.code()))
                                                                .toList())))));
    }

    private static Row<?, ?> deleteRecords() {
        return Row.changing(
                ApiKeys.DELETE_RECORDS,
                Step.parts(
                        DELETE,
                        DeleteRecordsRequestData::topics,
                        DeleteRecordsTopic::name,
                        (DeleteRecordsResponseData answer, List<Refused<DeleteRecordsTopic>> refused) -> answer.topics()
                                .addAll(each(
                                        refused,
                                        (topic, error) -> new DeleteRecordsTopicResult()
                                                .setName(topic.name())
                                                .setPartitions(new DeleteRecordsPartitionResultCollection(
                                                        topic.partitions().stream()
                                                                .map(partition -> new DeleteRecordsPartitionResult()
                                                                        .setPartitionIndex(partition.partitionIndex())
                                                                        .setLowWatermark(
                                                                                DeleteRecordsResponse
                                                                                        .INVALID_LOW_WATERMARK)
                                                                        .setErrorCode(error.code()))
                                                                .iterator()))))));
    }

    private static Row<?, ?> producers() {
        return Row.of(
                ApiKeys.DESCRIBE_PRODUCERS,
                Step.parts(
                        READ,
                        DescribeProducersRequestData::topics,
                        (TopicRequest topic) -> Topic.isValid(topic.name()) ? topic.name() : null,
                        (DescribeProducersResponseData answer, List<Refused<TopicRequest>> refused) ->
                                answer.setTopics(joined(
                                        answer.topics(),
                                        each(
                                                refused,
                                                (topic, error) -> new TopicResponse()
                                                        .setName(topic.name())
                                                        .setPartitions(topic.partitionIndexes().stream()
                                                                .map(partition -> new PartitionResponse()
                                                                        .setPartitionIndex(partition)
                                                                        .setErrorCode(error.code())
                                                                        .setErrorMessage(error.message()))
                                                                .toList()))))));
    }

    static <P, R> List<R> each(List<Refused<P>> refused, BiFunction<P, Errors, R> answer) {
        return refused.stream()
                .map(one -> answer.apply(one.part(), one.error()))
                .toList();
    }
}
