package io.chronik.transactions.api;

import static io.chronik.server.authorization.PermissionCheck.concat;
import static io.chronik.server.authorization.PermissionCheck.named;
import static io.chronik.server.authorization.PermissionCheck.toResponses;

import io.chronik.api.authorization.Permission;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.PermissionCheck.Rejected;
import io.chronik.server.authorization.Requirement.WhenDenied;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;
import org.apache.kafka.common.resource.ResourceType;

/// The permissions that producer ids and transactions require.
public final class TransactionAuthorization {
    private static final short FIRST_BROKER_VERSION = 4;
    private static final Permission WRITE = Permission.of(ResourceType.TRANSACTIONAL_ID, AclOperation.WRITE);
    private static final Permission DESCRIBE = Permission.of(ResourceType.TRANSACTIONAL_ID, AclOperation.DESCRIBE);
    private static final Permission TWO_PHASE_COMMIT =
            Permission.of(ResourceType.TRANSACTIONAL_ID, AclOperation.TWO_PHASE_COMMIT);
    private static final Permission IDEMPOTENT_WRITE = Permission.ofCluster(AclOperation.IDEMPOTENT_WRITE);
    private static final Permission CLUSTER_ACTION = Permission.ofCluster(AclOperation.CLUSTER_ACTION);
    private static final Permission READ_GROUP = Permission.of(ResourceType.GROUP, AclOperation.READ);
    private static final Permission WRITE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.WRITE);
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    private TransactionAuthorization() {}

    public static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(
                init(),
                addPartitions(),
                ApiAuthorization.of(
                        ApiKeys.ADD_OFFSETS_TO_TXN,
                        named(WRITE, AddOffsetsToTxnRequestData::transactionalId),
                        named(READ_GROUP, AddOffsetsToTxnRequestData::groupId)),
                ApiAuthorization.of(ApiKeys.END_TXN, named(WRITE, EndTxnRequestData::transactionalId)),
                writeMarkers(),
                describe(),
                list());
    }

    /// Administrators abort hanging transactions with this request.
    private static ApiAuthorization<ApiMessage, ApiMessage> writeMarkers() {
        Permission permission = CLUSTER_ACTION.orOnCluster(AclOperation.ALTER);
        return ApiAuthorization.of(
                        ApiKeys.WRITE_TXN_MARKERS,
                        PermissionCheck.wholeRequest(permission, _ -> permission.onCluster()))
                .withChanges(TransactionChanges.READER);
    }

    /// Without a transactional id, IDEMPOTENT_WRITE on the cluster or WRITE on any topic is enough (KIP-679).
    private static ApiAuthorization<InitProducerIdRequestData, ApiMessage> init() {
        return ApiAuthorization.of(
                ApiKeys.INIT_PRODUCER_ID,
                named(WRITE, InitProducerIdRequestData::transactionalId),
                named(TWO_PHASE_COMMIT, data -> data.enable2Pc() ? data.transactionalId() : null),
                PermissionCheck.wholeRequest(
                        IDEMPOTENT_WRITE,
                        request -> request.data().transactionalId() != null
                                        || request.permissions().isAllowed(IDEMPOTENT_WRITE.onCluster())
                                        || request.permissions().isAllowedOnAny(ResourceType.TOPIC, AclOperation.WRITE)
                                ? null
                                : IDEMPOTENT_WRITE.onCluster()));
    }

    /// If one topic is denied, none is added to the transaction. Versions from 4 on are sent by brokers only.
    private static ApiAuthorization<AddPartitionsToTxnRequestData, ApiMessage> addPartitions() {
        return ApiAuthorization.of(
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                PermissionCheck.wholeRequest(
                        CLUSTER_ACTION,
                        request -> request.version() < FIRST_BROKER_VERSION ? null : CLUSTER_ACTION.onCluster()),
                PermissionCheck.wholeRequest(
                        WRITE,
                        request -> request.version() >= FIRST_BROKER_VERSION
                                ? null
                                : WRITE.on(request.data().v3AndBelowTransactionalId())),
                new PermissionCheck<>(WRITE_TOPIC, WhenDenied.REJECT_PART, request -> {
                    if (request.version() >= FIRST_BROKER_VERSION) return;
                    Map<TopicPartition, Errors> errors = new HashMap<>();
                    boolean allAllowed = true;
                    for (AddPartitionsToTxnTopic topic : request.data().v3AndBelowTopics()) {
                        boolean allowed = request.permissions().authorize(WRITE_TOPIC.on(topic.name()));
                        allAllowed &= allowed;
                        Errors error = allowed ? Errors.OPERATION_NOT_ATTEMPTED : WRITE_TOPIC.deniedError();
                        topic.partitions()
                                .forEach(partition -> errors.put(new TopicPartition(topic.name(), partition), error));
                    }
                    if (!allAllowed)
                        request.respond(rejectedResponse((AddPartitionsToTxnRequest) request.body(), errors));
                }));
    }

    private static AddPartitionsToTxnResponse rejectedResponse(
            AddPartitionsToTxnRequest request, Map<TopicPartition, Errors> errors) {
        String id = request.data().v3AndBelowTransactionalId();
        return new AddPartitionsToTxnResponse(new AddPartitionsToTxnResponseData()
                .setResultsByTopicV3AndBelow(AddPartitionsToTxnResponse.resultForTransaction(id, errors)
                        .topicResults()));
    }

    private static ApiAuthorization<DescribeTransactionsRequestData, DescribeTransactionsResponseData> describe() {
        return ApiAuthorization.of(
                ApiKeys.DESCRIBE_TRANSACTIONS,
                PermissionCheck.eachPart(
                        DESCRIBE,
                        DescribeTransactionsRequestData::transactionalIds,
                        id -> id,
                        (DescribeTransactionsResponseData response, List<Rejected<String>> rejections) ->
                                response.setTransactionStates(concat(
                                        response.transactionStates(),
                                        toResponses(
                                                rejections,
                                                (id, error) -> new TransactionState()
                                                        .setTransactionalId(id)
                                                        .setErrorCode(error.code()))))),
                PermissionCheck.filterResponse(
                        DESCRIBE_TOPIC,
                        (response, allowed) -> response.transactionStates()
                                .forEach(state -> state.topics().removeIf(topic -> !allowed.test(topic.topic())))));
    }

    private static ApiAuthorization<ApiMessage, ListTransactionsResponseData> list() {
        return ApiAuthorization.of(
                ApiKeys.LIST_TRANSACTIONS,
                PermissionCheck.filterResponse(
                        DESCRIBE,
                        (response, allowed) -> response.setTransactionStates(response.transactionStates().stream()
                                .filter(state -> allowed.test(state.transactionalId()))
                                .toList())));
    }
}
