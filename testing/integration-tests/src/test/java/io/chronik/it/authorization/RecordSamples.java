package io.chronik.it.authorization;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Records, in topics of which one is hidden.
final class RecordSamples {
    private RecordSamples() {}

    static Stream<Sample> all() {
        return Stream.of(
                Sample.of(ApiKeys.PRODUCE, (world, version) -> produce(world, version, false, Fixtures.TOPICS)),
                Sample.of(
                                ApiKeys.PRODUCE,
                                "of unknown ids",
                                (world, version) -> produce(world, version, false, Fixtures.WITH_UNKNOWN))
                        .from(13),
                Sample.of(
                        ApiKeys.PRODUCE,
                        "in a transaction",
                        (world, version) -> produce(world, version, true, Fixtures.TOPICS)),
                Sample.of(ApiKeys.FETCH, (world, version) -> fetch(world, version, Fixtures.TOPICS)),
                // Without the zero id: beside a denied topic, it makes Kafka fail the whole request.
                Sample.of(
                                ApiKeys.FETCH,
                                "of unknown ids",
                                (world, version) -> fetch(world, version, List.of("open", "hidden", "unknown")))
                        .from(13),
                Sample.of(
                        ApiKeys.LIST_OFFSETS,
                        (_, _) -> new ListOffsetsRequestData()
                                .setReplicaId(-1)
                                .setTopics(Fixtures.TOPICS.stream()
                                        .map(topic -> new ListOffsetsTopic()
                                                .setName(topic)
                                                .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(-1))))
                                        .toList())),
                Sample.of(ApiKeys.OFFSET_FOR_LEADER_EPOCH, (_, _) -> {
                    OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
                    Fixtures.TOPICS.forEach(topic -> request.topics()
                            .add(new OffsetForLeaderTopic()
                                    .setTopic(topic)
                                    .setPartitions(List.of(new OffsetForLeaderPartition()))));
                    return request;
                }),
                Sample.of(
                        ApiKeys.DELETE_RECORDS,
                        (_, _) -> new DeleteRecordsRequestData()
                                .setTimeoutMs(10_000)
                                .setTopics(Fixtures.TOPICS.stream()
                                        .map(topic -> new DeleteRecordsTopic()
                                                .setName(topic)
                                                .setPartitions(List.of(new DeleteRecordsPartition())))
                                        .toList())),
                Sample.of(ApiKeys.DESCRIBE_PRODUCERS, (_, _) -> {
                    DescribeProducersRequestData request = new DescribeProducersRequestData();
                    Fixtures.TOPICS.forEach(topic -> request.topics()
                            .add(new TopicRequest().setName(topic).setPartitionIndexes(List.of(0))));
                    return request;
                }));
    }

    private static ProduceRequestData produce(Fixtures world, int version, boolean transactional, List<String> topics) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(10_000);
        if (transactional) {
            request.setTransactionalId("hidden-txn");
        }
        SimpleRecord value = new SimpleRecord("value".getBytes(StandardCharsets.UTF_8));
        for (String topic : topics) {
            MemoryRecords records = transactional
                    ? MemoryRecords.withTransactionalRecords(Compression.NONE, 77_777, (short) 0, 0, value)
                    : MemoryRecords.withRecords(Compression.NONE, value);
            request.topicData()
                    .add(new TopicProduceData()
                            .setName(version < 13 ? topic : "")
                            .setTopicId(version < 13 ? Uuid.ZERO_UUID : world.id(topic))
                            .setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
        }
        return request;
    }

    private static FetchRequestData fetch(Fixtures world, int version, List<String> topics) {
        return new FetchRequestData()
                .setReplicaId(-1)
                .setMaxWaitMs(0)
                .setMinBytes(0)
                .setMaxBytes(1_000)
                .setTopics(topics.stream()
                        .map(topic -> new FetchTopic()
                                .setTopic(version < 13 ? topic : "")
                                .setTopicId(version < 13 ? Uuid.ZERO_UUID : world.id(topic))
                                .setPartitions(List.of(new FetchPartition().setPartitionMaxBytes(1_000))))
                        .toList());
    }
}
