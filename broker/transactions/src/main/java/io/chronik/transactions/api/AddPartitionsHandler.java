package io.chronik.transactions.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.net.ClientRequest;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.partitions.coordinator.Results;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.transactions.coordinator.ProducerAndEpoch;
import io.chronik.transactions.coordinator.Transaction;
import io.chronik.transactions.coordinator.Transactions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResultCollection;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;

/// Handles AddPartitionsToTxn. Up to version 3, a producer declares the partitions that it will write to. From
/// version 4 on, a partition leader verifies or adds a partition on the producer's behalf.
record AddPartitionsHandler(CoordinatorTopic topic, Transactions transactions, MetadataService metadata)
        implements ApiHandler {
    private static final short FIRST_VERSION_OF_NODES = 4;
    private static final short FIRST_VERSION_WITH_FENCED = 2;

    /// Other transactions wait behind a question of a node: it asks again.
    private static final long PATIENCE_WITH_NODES_MS = 20;

    @Override
    public void handle(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        boolean ofNode = call.version() >= FIRST_VERSION_OF_NODES;
        AddPartitionsToTxnRequest body = (AddPartitionsToTxnRequest) request.body();
        AddPartitionsToTxnRequest all = ofNode ? body : body.normalizeRequest();
        call.replyWith(topic, () -> {
            List<CompletableFuture<AddPartitionsToTxnResult>> results = new ArrayList<>();
            for (AddPartitionsToTxnTransaction one : all.data().transactions()) results.add(result(one, call));
            return Results.ofAll(results).thenApply(done -> response(done, ofNode));
        });
    }

    private static AddPartitionsToTxnResponse response(List<AddPartitionsToTxnResult> results, boolean ofNode) {
        AddPartitionsToTxnResponseData data = new AddPartitionsToTxnResponseData();
        if (ofNode) data.setResultsByTransaction(new AddPartitionsToTxnResultCollection(results.iterator()));
        else results.forEach(only -> data.setResultsByTopicV3AndBelow(only.topicResults()));
        return new AddPartitionsToTxnResponse(data);
    }

    private CompletableFuture<AddPartitionsToTxnResult> result(
            AddPartitionsToTxnTransaction asked, CoordinatorRequest call) {
        Set<TopicPartition> partitions = new HashSet<>(AddPartitionsToTxnRequest.getPartitions(asked.topics()));
        return errors(asked, partitions, call)
                .exceptionally(failure -> {
                    Errors error = Errors.forException(ErrorResponses.causeOf(failure));
                    boolean knowsFenced = call.version() >= FIRST_VERSION_WITH_FENCED;
                    return ofAll(
                            partitions,
                            error == Errors.PRODUCER_FENCED && !knowsFenced ? Errors.INVALID_PRODUCER_EPOCH : error);
                })
                .thenApply(errors -> AddPartitionsToTxnResponse.resultForTransaction(asked.transactionalId(), errors));
    }

    private CompletableFuture<Map<TopicPartition, Errors>> errors(
            AddPartitionsToTxnTransaction asked, Set<TopicPartition> partitions, CoordinatorRequest call) {
        boolean ofNode = call.version() >= FIRST_VERSION_OF_NODES;
        Map<TopicPartition, Errors> refused = refused(partitions, ofNode);
        if (!refused.isEmpty()) {
            Map<TopicPartition, Errors> errors = ofAll(partitions, Errors.OPERATION_NOT_ATTEMPTED);
            errors.putAll(refused);
            return CompletableFuture.completedFuture(errors);
        }
        ProducerAndEpoch producer = new ProducerAndEpoch(asked.producerId(), asked.producerEpoch());
        if (asked.verifyOnly()) return transactions.verify(asked.transactionalId(), producer, partitions);
        CompletableFuture<Void> added = ofNode
                ? transactions.add(
                        asked.transactionalId(),
                        producer,
                        partitions,
                        Transaction.RAISING_EPOCHS,
                        PATIENCE_WITH_NODES_MS)
                : transactions.addClassic(
                        asked.transactionalId(),
                        producer,
                        partitions,
                        call.request().connection().id());
        return added.thenApply(_ -> ofAll(partitions, Errors.NONE));
    }

    /// One that can't be added keeps the others out, too. Producers write to no internal topics themselves.
    private Map<TopicPartition, Errors> refused(Set<TopicPartition> partitions, boolean ofNode) {
        ClusterImage image = metadata.image();
        Map<TopicPartition, Errors> refused = new HashMap<>();
        for (TopicPartition partition : partitions) {
            if (!ofNode && InternalTopics.contains(partition.topic())) {
                refused.put(partition, Errors.TOPIC_AUTHORIZATION_FAILED);
            } else if (image.partition(partition).isEmpty()) {
                refused.put(partition, Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
        }
        return refused;
    }

    static Map<TopicPartition, Errors> ofAll(Set<TopicPartition> partitions, Errors error) {
        Map<TopicPartition, Errors> errors = new HashMap<>();
        partitions.forEach(partition -> errors.put(partition, error));
        return errors;
    }
}
