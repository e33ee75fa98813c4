package io.chronik.transactions.api;

import io.chronik.net.ClientRequest;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.transactions.coordinator.AbandonedConnectionException;
import io.chronik.transactions.coordinator.ProducerAndEpoch;
import io.chronik.transactions.coordinator.Transaction;
import io.chronik.transactions.coordinator.Transactions;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AddOffsetsToTxnRequest;
import org.apache.kafka.common.requests.AddOffsetsToTxnResponse;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.EndTxnResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.InitProducerIdRequest;

/// Handles the requests of transactional producers: InitProducerId, AddOffsetsToTxn and EndTxn.
final class ProducerHandlers {
    /// Producers that speak these and later versions know PRODUCER_FENCED.
    private static final short INIT_WITH_FENCED = 4;

    private static final short ADD_OFFSETS_WITH_FENCED = 2;
    private static final short END_WITH_FENCED = 2;

    private final CoordinatorTopic topic;
    private final Coordinators coordinators;
    private final Transactions transactions;

    ProducerHandlers(Coordinators coordinators, Transactions transactions) {
        this.topic = coordinators.topic(CoordinatorType.TRANSACTION);
        this.coordinators = coordinators;
        this.transactions = transactions;
    }

    /// `request` has a transactional id.
    void init(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request, INIT_WITH_FENCED);
        InitProducerIdRequest body = (InitProducerIdRequest) request.body();
        InitProducerIdRequestData data = body.data();
        Transactions.Terms terms =
                new Transactions.Terms(data.transactionTimeoutMs(), body.enable2Pc(), body.keepPreparedTxn());
        ProducerAndEpoch expected = data.producerId() == RecordBatch.NO_PRODUCER_ID
                ? null
                : new ProducerAndEpoch(data.producerId(), data.producerEpoch());
        call.replyWith(
                topic,
                () -> transactions
                        .init(data.transactionalId(), terms, expected)
                        .thenApply(InitProducerIdHandler::response));
    }

    /// A group's offsets become part of a transaction: what is written then is the group's partition of
    /// `__consumer_offsets`.
    void addOffsets(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request, ADD_OFFSETS_WITH_FENCED);
        AddOffsetsToTxnRequestData data = ((AddOffsetsToTxnRequest) request.body()).data();
        CoordinatorTopic groupsTopic = coordinators.topic(CoordinatorType.GROUP);
        call.replyWith(
                topic,
                () -> groupsTopic
                        .ready()
                        .thenCompose(_ -> transactions.addClassic(
                                data.transactionalId(),
                                new ProducerAndEpoch(data.producerId(), data.producerEpoch()),
                                Set.of(groupsTopic.partitionOf(data.groupId())),
                                request.connection().id()))
                        .thenApply(_ -> new AddOffsetsToTxnResponse(new AddOffsetsToTxnResponseData())));
    }

    void end(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request, END_WITH_FENCED);
        EndTxnRequestData data = ((EndTxnRequest) request.body()).data();
        boolean raises = call.version() > EndTxnRequest.LAST_STABLE_VERSION_BEFORE_TRANSACTION_V2;
        ProducerAndEpoch producer = new ProducerAndEpoch(data.producerId(), data.producerEpoch());
        call.replyWith(topic, () -> raises ? endRaising(data, producer) : endClassic(request, data, producer));
    }

    private CompletableFuture<EndTxnResponse> endRaising(EndTxnRequestData data, ProducerAndEpoch producer) {
        return transactions
                .end(data.transactionalId(), producer, data.committed(), Transaction.RAISING_EPOCHS)
                .thenApply(next -> new EndTxnResponse(new EndTxnResponseData()
                        .setProducerId(next.producerId())
                        .setProducerEpoch(next.epoch())));
    }

    /// Never completes if the connection is closed instead.
    private CompletableFuture<EndTxnResponse> endClassic(
            ClientRequest request, EndTxnRequestData data, ProducerAndEpoch producer) {
        CompletableFuture<EndTxnResponse> response = new CompletableFuture<>();
        var _ = transactions
                .endClassic(
                        data.transactionalId(),
                        producer,
                        data.committed(),
                        request.connection().id())
                .whenComplete((_, failure) -> {
                    if (failure == null) response.complete(new EndTxnResponse(new EndTxnResponseData()));
                    else if (ErrorResponses.causeOf(failure) instanceof AbandonedConnectionException late)
                        request.close(String.valueOf(late.getMessage()));
                    else response.completeExceptionally(failure);
                });
        return response;
    }
}
