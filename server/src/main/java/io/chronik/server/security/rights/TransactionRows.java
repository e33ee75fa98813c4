package io.chronik.server.security.rights;

import static io.chronik.server.security.rights.RecordRows.each;
import static io.chronik.server.security.rights.Step.joined;

import io.chronik.server.security.rights.Need.Without;
import io.chronik.server.security.rights.Step.Refused;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;
import org.apache.kafka.common.resource.ResourceType;

/// The permissions that producer ids and transactions require.
final class TransactionRows {
    private static final short FIRST_BROKER_VERSION = 4;
    private static final Right WRITE = Right.of(ResourceType.TRANSACTIONAL_ID, AclOperation.WRITE);
    private static final Right DESCRIBE = Right.of(ResourceType.TRANSACTIONAL_ID, AclOperation.DESCRIBE);
    private static final Right TWO_PHASE_COMMIT =
            Right.of(ResourceType.TRANSACTIONAL_ID, AclOperation.TWO_PHASE_COMMIT);
    private static final Right IDEMPOTENT_WRITE = Right.onCluster(AclOperation.IDEMPOTENT_WRITE);
    private static final Right CLUSTER_ACTION = Right.onCluster(AclOperation.CLUSTER_ACTION);
    private static final Right WRITE_TOPIC = Right.of(ResourceType.TOPIC, AclOperation.WRITE);
    private static final Right READ_TOPIC = Right.of(ResourceType.TOPIC, AclOperation.READ);
    private static final Right DESCRIBE_TOPIC = Right.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    private TransactionRows() {}

    static Stream<Row<?, ?>> all() {
        return Stream.of(
                init(),
                addPartitions(),
                Row.of(
                        ApiKeys.ADD_OFFSETS_TO_TXN,
                        named(WRITE, AddOffsetsToTxnRequestData::transactionalId),
                        named(GroupRows.READ, AddOffsetsToTxnRequestData::groupId)),
                Row.of(ApiKeys.END_TXN, named(WRITE, EndTxnRequestData::transactionalId)),
                commitOffsets(),
                Row.of(
                        ApiKeys.WRITE_TXN_MARKERS,
                        Step.whole(
                                CLUSTER_ACTION.orOnCluster(AclOperation.ALTER),
                                _ -> CLUSTER_ACTION
                                        .orOnCluster(AclOperation.ALTER)
                                        .onIt())),
                describe(),
                list());
    }

    private static <Q extends ApiMessage> Step<Q, ApiMessage> named(Right right, Function<Q, String> name) {
        return Step.whole(right, passage -> right.on(name.apply(passage.asked())));
    }

    /// Without a transactional id, IDEMPOTENT_WRITE on the cluster or WRITE on any topic is enough (KIP-679).
    private static Row<InitProducerIdRequestData, ApiMessage> init() {
        return Row.of(
                ApiKeys.INIT_PRODUCER_ID,
                Step.whole(WRITE, passage -> {
                    String id = passage.asked().transactionalId();
                    return id == null ? null : WRITE.on(id);
                }),
                Step.whole(TWO_PHASE_COMMIT, passage -> {
                    String id = passage.asked().transactionalId();
                    return id == null || !passage.asked().enable2Pc() ? null : TWO_PHASE_COMMIT.on(id);
                }),
                Step.whole(
                        IDEMPOTENT_WRITE,
                        passage -> passage.asked().transactionalId() != null
                                        || passage.access().sees(IDEMPOTENT_WRITE.onIt())
                                        || passage.access().mayOnAny(ResourceType.TOPIC, AclOperation.WRITE)
                                ? null
                                : IDEMPOTENT_WRITE.onIt()));
    }

    /// If one topic is denied, none is added to the transaction. Versions from 4 on are sent by brokers only.
    private static Row<AddPartitionsToTxnRequestData, ApiMessage> addPartitions() {
        return Row.of(
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                Step.whole(
                        CLUSTER_ACTION,
                        passage -> passage.version() < FIRST_BROKER_VERSION ? null : CLUSTER_ACTION.onIt()),
                Step.whole(
                        WRITE,
                        passage -> passage.version() >= FIRST_BROKER_VERSION
                                ? null
                                : WRITE.on(passage.asked().v3AndBelowTransactionalId())),
                new Step<>(List.of(new Need(WRITE_TOPIC, Without.PART_REFUSED)), passage -> {
                    if (passage.version() >= FIRST_BROKER_VERSION) return;
                    Map<TopicPartition, Errors> errors = new HashMap<>();
                    boolean allowed = true;
                    for (AddPartitionsToTxnTopic topic : passage.asked().v3AndBelowTopics()) {
                        boolean may = passage.access().may(WRITE_TOPIC.on(topic.name()));
                        allowed &= may;
                        Errors error = may ? Errors.OPERATION_NOT_ATTEMPTED : WRITE_TOPIC.missing();
                        topic.partitions()
                                .forEach(partition -> errors.put(new TopicPartition(topic.name(), partition), error));
                    }
                    if (!allowed) passage.answer(refused((AddPartitionsToTxnRequest) passage.body(), errors));
                }));
    }

    private static AddPartitionsToTxnResponse refused(
            AddPartitionsToTxnRequest request, Map<TopicPartition, Errors> errors) {
        String id = request.data().v3AndBelowTransactionalId();
        return new AddPartitionsToTxnResponse(new org.apache.kafka.common.message.AddPartitionsToTxnResponseData()
                .setResultsByTopicV3AndBelow(AddPartitionsToTxnResponse.resultForTransaction(id, errors)
                        .topicResults()));
    }

    private static Row<TxnOffsetCommitRequestData, TxnOffsetCommitResponseData> commitOffsets() {
        return Row.of(
                ApiKeys.TXN_OFFSET_COMMIT,
                Step.whole(WRITE, passage -> WRITE.on(passage.asked().transactionalId())),
                Step.whole(
                        GroupRows.READ,
                        passage -> GroupRows.READ.on(passage.asked().groupId())),
                Step.checkedParts(
                        List.of(READ_TOPIC),
                        TxnOffsetCommitRequestData::topics,
                        (topic, passage) -> passage.checkTopic(
                                READ_TOPIC,
                                TxnOffsetCommitResponse.useTopicIds(passage.version()),
                                topic.name(),
                                topic.topicId()),
                        false,
                        (answer, refused) -> answer.setTopics(
                                joined(each(refused, TransactionRows::rejectedTopic), answer.topics()))));
    }

    private static TxnOffsetCommitResponseTopic rejectedTopic(TxnOffsetCommitRequestTopic topic, Errors error) {
        return new TxnOffsetCommitResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream()
                        .map(partition -> new TxnOffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code()))
                        .toList());
    }

    private static Row<DescribeTransactionsRequestData, DescribeTransactionsResponseData> describe() {
        return Row.of(
                ApiKeys.DESCRIBE_TRANSACTIONS,
                Step.parts(
                        DESCRIBE,
                        DescribeTransactionsRequestData::transactionalIds,
                        id -> id,
                        (DescribeTransactionsResponseData answer, List<Refused<String>> refused) ->
                                answer.setTransactionStates(joined(
                                        answer.transactionStates(),
                                        each(
                                                refused,
                                                (id, error) -> new TransactionState()
                                                        .setTransactionalId(id)
                                                        .setErrorCode(error.code()))))),
                Step.shown(
                        DESCRIBE_TOPIC,
                        (answer, may) -> answer.transactionStates()
                                .forEach(state -> state.topics().removeIf(topic -> !may.test(topic.topic())))));
    }

    private static Row<ApiMessage, ListTransactionsResponseData> list() {
        return Row.of(
                ApiKeys.LIST_TRANSACTIONS,
                Step.shown(
                        DESCRIBE,
                        (answer, may) -> answer.setTransactionStates(answer.transactionStates().stream()
                                .filter(state -> may.test(state.transactionalId()))
                                .toList())));
    }
}
