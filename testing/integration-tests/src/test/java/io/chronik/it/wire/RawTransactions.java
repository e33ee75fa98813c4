package io.chronik.it.wire;

import io.chronik.it.wire.RawKafka.Topic;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransactionCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResultCollection;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.awaitility.Awaitility;

/// Sends the requests of a transactional producer directly. It retries transient errors, which occur while a
/// coordinator loads or the previous transaction completes.
public record RawTransactions(RawKafka kafka) {
    public static final short NEWEST_INIT = 5;
    public static final short NEWEST_CLASSIC_ADD = 3;
    public static final short NEWEST_END = 5;
    private static final int NEWEST_CLASSIC_PRODUCE = 11;
    private static final int NEWEST_PRODUCE_BY_NAME = 12;

    private static final Set<Errors> PASSING = Set.of(
            Errors.CONCURRENT_TRANSACTIONS,
            Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.COORDINATOR_NOT_AVAILABLE,
            Errors.NOT_COORDINATOR);

    /// What a producer says of itself.
    public record Producer(String id, long producerId, short epoch) {
        public Producer withEpoch(int other) {
            return new Producer(id, producerId, (short) other);
        }

        public Producer withProducerId(long other) {
            return new Producer(id, other, epoch);
        }

        public Producer withId(String other) {
            return new Producer(other, producerId, epoch);
        }
    }

    /// An answer: the error, and what the producer has to say from then on where the answer says it.
    public record Answer(Errors error, Producer next) {}

    private interface Call<T> {
        T once();
    }

    private interface Code<T> {
        short of(T answer);
    }

    private static <T> T patiently(Call<T> call, Code<T> code) {
        return Awaitility.await("coordinator")
                .until(call::once, answer -> !PASSING.contains(Errors.forCode(code.of(answer))));
    }

    // ---- Producers ----

    public Producer begin(String id) {
        Answer begun = init(NEWEST_INIT, new Producer(id, -1, (short) -1), 60_000);
        if (begun.error != Errors.NONE) throw new AssertionError("InitProducerId: " + begun.error);
        return begun.next;
    }

    public Answer init(short version, Producer known, int timeoutMs) {
        InitProducerIdRequestData request =
                new InitProducerIdRequestData().setTransactionalId(known.id).setTransactionTimeoutMs(timeoutMs);
        if (version >= 3) request.setProducerId(known.producerId).setProducerEpoch(known.epoch);
        InitProducerIdResponseData answer = patiently(
                () -> kafka.wire().call(ApiKeys.INIT_PRODUCER_ID, version, request, InitProducerIdResponseData.class),
                InitProducerIdResponseData::errorCode);
        return new Answer(
                Errors.forCode(answer.errorCode()),
                new Producer(known.id, answer.producerId(), answer.producerEpoch()));
    }

    // ---- Partitions and offsets ----

    /// As producers ask, up to version 3.
    public Errors add(short version, Producer producer, Topic topic, int partition) {
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(producer.id)
                .setV3AndBelowProducerId(producer.producerId)
                .setV3AndBelowProducerEpoch(producer.epoch)
                .setV3AndBelowTopics(topics(topic.name(), partition));
        return Errors.forCode(patiently(
                () -> ofOnly(kafka.wire()
                        .call(ApiKeys.ADD_PARTITIONS_TO_TXN, version, request, AddPartitionsToTxnResponseData.class)
                        .resultsByTopicV3AndBelow()),
                code -> code));
    }

    /// As nodes ask each other, from version 4 on.
    public Errors askAsNode(short version, Producer producer, Topic topic, int partition, boolean verifyOnly) {
        AddPartitionsToTxnTransactionCollection transactions = new AddPartitionsToTxnTransactionCollection();
        transactions.add(new AddPartitionsToTxnTransaction()
                .setTransactionalId(producer.id)
                .setProducerId(producer.producerId)
                .setProducerEpoch(producer.epoch)
                .setVerifyOnly(verifyOnly)
                .setTopics(topics(topic.name(), partition)));
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData().setTransactions(transactions);
        return Errors.forCode(patiently(
                () -> ofOnly(kafka.wire()
                        .call(ApiKeys.ADD_PARTITIONS_TO_TXN, version, request, AddPartitionsToTxnResponseData.class)
                        .resultsByTransaction()
                        .iterator()
                        .next()
                        .topicResults()),
                code -> code));
    }

    private static short ofOnly(AddPartitionsToTxnTopicResultCollection topics) {
        return topics.iterator().next().resultsByPartition().iterator().next().partitionErrorCode();
    }

    private static AddPartitionsToTxnTopicCollection topics(String name, int partition) {
        AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
        topics.add(new AddPartitionsToTxnTopic().setName(name).setPartitions(List.of(partition)));
        return topics;
    }

    public Errors addOffsets(short version, Producer producer, String group) {
        AddOffsetsToTxnRequestData request = new AddOffsetsToTxnRequestData()
                .setTransactionalId(producer.id)
                .setProducerId(producer.producerId)
                .setProducerEpoch(producer.epoch)
                .setGroupId(group);
        return Errors.forCode(patiently(
                        () -> kafka.wire()
                                .call(ApiKeys.ADD_OFFSETS_TO_TXN, version, request, AddOffsetsToTxnResponseData.class),
                        AddOffsetsToTxnResponseData::errorCode)
                .errorCode());
    }

    // ---- Records ----

    /// One record; from version 12 of Produce on the partition becomes part of the transaction by that. Once.
    public Errors write(boolean classic, Producer producer, Topic topic, int partition, int sequence) {
        ProduceRequestData request = RawKafka.produceRequest(topic.name(), partition, records(producer, sequence), -1)
                .setTransactionalId(producer.id);
        int version = classic ? NEWEST_CLASSIC_PRODUCE : NEWEST_PRODUCE_BY_NAME;
        return Errors.forCode(kafka.wire()
                .call(ApiKeys.PRODUCE, version, request, ProduceResponseData.class)
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .getFirst()
                .errorCode());
    }

    public static MemoryRecords records(Producer producer, int sequence) {
        return MemoryRecords.withTransactionalRecords(
                Compression.NONE,
                producer.producerId,
                producer.epoch,
                sequence,
                new SimpleRecord(System.currentTimeMillis(), "value".getBytes(StandardCharsets.UTF_8)));
    }

    // ---- Ends ----

    public Answer end(short version, Producer producer, boolean commit) {
        EndTxnRequestData request = new EndTxnRequestData()
                .setTransactionalId(producer.id)
                .setProducerId(producer.producerId)
                .setProducerEpoch(producer.epoch)
                .setCommitted(commit);
        EndTxnResponseData answer = patiently(
                () -> kafka.wire().call(ApiKeys.END_TXN, version, request, EndTxnResponseData.class),
                EndTxnResponseData::errorCode);
        Producer next = version < 5 ? producer : new Producer(producer.id, answer.producerId(), answer.producerEpoch());
        return new Answer(Errors.forCode(answer.errorCode()), next);
    }

    /// As a coordinator tells it to the leaders of partitions.
    public Errors mark(
            short version,
            Producer producer,
            int coordinatorEpoch,
            boolean commit,
            String topic,
            int partition,
            RawTaggedField... tags) {
        WriteTxnMarkersRequestData request = new WriteTxnMarkersRequestData()
                .setMarkers(List.of(new WritableTxnMarker()
                        .setProducerId(producer.producerId)
                        .setProducerEpoch(producer.epoch)
                        .setCoordinatorEpoch(coordinatorEpoch)
                        .setTransactionResult(commit)
                        .setTopics(List.of(
                                new WritableTxnMarkerTopic().setName(topic).setPartitionIndexes(List.of(partition))))));
        request.unknownTaggedFields().addAll(List.of(tags));
        return Errors.forCode(kafka.wire()
                .call(ApiKeys.WRITE_TXN_MARKERS, version, request, WriteTxnMarkersResponseData.class)
                .markers()
                .getFirst()
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .errorCode());
    }
}
