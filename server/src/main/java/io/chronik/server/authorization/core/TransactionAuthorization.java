package io.chronik.server.authorization.core;

import static io.chronik.server.authorization.PermissionCheck.concat;
import static io.chronik.server.authorization.core.RecordAuthorization.each;

import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.Permission;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.PermissionCheck.Rejected;
import io.chronik.server.authorization.Requirement;
import io.chronik.server.authorization.Requirement.WhenDenied;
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
final class TransactionAuthorization {
    private static final short FIRST_BROKER_VERSION = 4;
    private static final Permission WRITE = Permission.of(ResourceType.TRANSACTIONAL_ID, AclOperation.WRITE);
    private static final Permission DESCRIBE = Permission.of(ResourceType.TRANSACTIONAL_ID, AclOperation.DESCRIBE);
    private static final Permission TWO_PHASE_COMMIT =
            Permission.of(ResourceType.TRANSACTIONAL_ID, AclOperation.TWO_PHASE_COMMIT);
    private static final Permission IDEMPOTENT_WRITE = Permission.ofCluster(AclOperation.IDEMPOTENT_WRITE);
    private static final Permission CLUSTER_ACTION = Permission.ofCluster(AclOperation.CLUSTER_ACTION);
    private static final Permission WRITE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.WRITE);
    private static final Permission READ_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.READ);
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    private TransactionAuthorization() {}

    static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(
                init(),
                addPartitions(),
                ApiAuthorization.of(
                        ApiKeys.ADD_OFFSETS_TO_TXN,
                        named(WRITE, AddOffsetsToTxnRequestData::transactionalId),
                        named(GroupAuthorization.READ, AddOffsetsToTxnRequestData::groupId)),
                ApiAuthorization.of(ApiKeys.END_TXN, named(WRITE, EndTxnRequestData::transactionalId)),
                commitOffsets(),
                ApiAuthorization.of(
                        ApiKeys.WRITE_TXN_MARKERS,
                        PermissionCheck.wholeRequest(
                                CLUSTER_ACTION.orOnCluster(AclOperation.ALTER),
                                _ -> CLUSTER_ACTION
                                        .orOnCluster(AclOperation.ALTER)
                                        .onCluster())),
                describe(),
                list());
    }

    private static <Q extends ApiMessage> PermissionCheck<Q, ApiMessage> named(
            Permission right, Function<Q, String> name) {
        return PermissionCheck.wholeRequest(right, passage -> right.on(name.apply(passage.data())));
    }

    /// Without a transactional id, IDEMPOTENT_WRITE on the cluster or WRITE on any topic is enough (KIP-679).
    private static ApiAuthorization<InitProducerIdRequestData, ApiMessage> init() {
        return ApiAuthorization.of(
                ApiKeys.INIT_PRODUCER_ID,
                PermissionCheck.wholeRequest(WRITE, passage -> {
                    String id = passage.data().transactionalId();
                    return id == null ? null : WRITE.on(id);
                }),
                PermissionCheck.wholeRequest(TWO_PHASE_COMMIT, passage -> {
                    String id = passage.data().transactionalId();
                    return id == null || !passage.data().enable2Pc() ? null : TWO_PHASE_COMMIT.on(id);
                }),
                PermissionCheck.wholeRequest(
                        IDEMPOTENT_WRITE,
                        passage -> passage.data().transactionalId() != null
                                        || passage.permissions().isAllowed(IDEMPOTENT_WRITE.onCluster())
                                        || passage.permissions().isAllowedOnAny(ResourceType.TOPIC, AclOperation.WRITE)
                                ? null
                                : IDEMPOTENT_WRITE.onCluster()));
    }

    /// If one topic is denied, none is added to the transaction. Versions from 4 on are sent by brokers only.
    private static ApiAuthorization<AddPartitionsToTxnRequestData, ApiMessage> addPartitions() {
        return ApiAuthorization.of(
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                PermissionCheck.wholeRequest(
                        CLUSTER_ACTION,
                        passage -> passage.version() < FIRST_BROKER_VERSION ? null : CLUSTER_ACTION.onCluster()),
                PermissionCheck.wholeRequest(
                        WRITE,
                        passage -> passage.version() >= FIRST_BROKER_VERSION
                                ? null
                                : WRITE.on(passage.data().v3AndBelowTransactionalId())),
                new PermissionCheck<>(List.of(new Requirement(WRITE_TOPIC, WhenDenied.REJECT_PART)), passage -> {
                    if (passage.version() >= FIRST_BROKER_VERSION) return;
                    Map<TopicPartition, Errors> errors = new HashMap<>();
                    boolean allowed = true;
                    for (AddPartitionsToTxnTopic topic : passage.data().v3AndBelowTopics()) {
                        boolean may = passage.permissions().authorize(WRITE_TOPIC.on(topic.name()));
                        allowed &= may;
                        Errors error = may ? Errors.OPERATION_NOT_ATTEMPTED : WRITE_TOPIC.deniedError();
                        topic.partitions()
                                .forEach(partition -> errors.put(new TopicPartition(topic.name(), partition), error));
                    }
                    if (!allowed) passage.respond(refused((AddPartitionsToTxnRequest) passage.body(), errors));
                }));
    }

    private static AddPartitionsToTxnResponse refused(
            AddPartitionsToTxnRequest request, Map<TopicPartition, Errors> errors) {
        String id = request.data().v3AndBelowTransactionalId();
        return new AddPartitionsToTxnResponse(new org.apache.kafka.common.message.AddPartitionsToTxnResponseData()
                .setResultsByTopicV3AndBelow(AddPartitionsToTxnResponse.resultForTransaction(id, errors)
                        .topicResults()));
    }

    private static ApiAuthorization<TxnOffsetCommitRequestData, TxnOffsetCommitResponseData> commitOffsets() {
        return ApiAuthorization.of(
                ApiKeys.TXN_OFFSET_COMMIT,
                PermissionCheck.wholeRequest(
                        WRITE, passage -> WRITE.on(passage.data().transactionalId())),
                PermissionCheck.wholeRequest(
                        GroupAuthorization.READ,
                        passage -> GroupAuthorization.READ.on(passage.data().groupId())),
                PermissionCheck.eachPartChecked(
                        List.of(READ_TOPIC),
                        TxnOffsetCommitRequestData::topics,
                        (topic, passage) -> passage.checkTopic(
                                READ_TOPIC,
                                TxnOffsetCommitResponse.useTopicIds(passage.version()),
                                topic.name(),
                                topic.topicId()),
                        false,
                        (answer, refused) -> answer.setTopics(
                                concat(each(refused, TransactionAuthorization::rejectedTopic), answer.topics()))));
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

    private static ApiAuthorization<DescribeTransactionsRequestData, DescribeTransactionsResponseData> describe() {
        return ApiAuthorization.of(
                ApiKeys.DESCRIBE_TRANSACTIONS,
                PermissionCheck.eachPart(
                        DESCRIBE,
                        DescribeTransactionsRequestData::transactionalIds,
                        id -> id,
                        (DescribeTransactionsResponseData answer, List<Rejected<String>> refused) ->
                                answer.setTransactionStates(concat(
                                        answer.transactionStates(),
                                        each(
                                                refused,
                                                (id, error) -> new TransactionState()
                                                        .setTransactionalId(id)
                                                        .setErrorCode(error.code()))))),
                PermissionCheck.filterResponse(
                        DESCRIBE_TOPIC,
                        (answer, may) -> answer.transactionStates()
                                .forEach(state -> state.topics().removeIf(topic -> !may.test(topic.topic())))));
    }

    private static ApiAuthorization<ApiMessage, ListTransactionsResponseData> list() {
        return ApiAuthorization.of(
                ApiKeys.LIST_TRANSACTIONS,
                PermissionCheck.filterResponse(
                        DESCRIBE,
                        (answer, may) -> answer.setTransactionStates(answer.transactionStates().stream()
                                .filter(state -> may.test(state.transactionalId()))
                                .toList())));
    }
}
