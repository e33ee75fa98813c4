package io.chronik.transactions.api;

import io.chronik.net.ClientRequest;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.partitions.coordinator.Results;
import io.chronik.transactions.coordinator.Transaction;
import io.chronik.transactions.coordinator.TransactionFilter;
import io.chronik.transactions.coordinator.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeTransactionsRequest;
import org.apache.kafka.common.requests.DescribeTransactionsResponse;
import org.apache.kafka.common.requests.ListTransactionsRequest;
import org.apache.kafka.common.requests.ListTransactionsResponse;

/// Handles DescribeTransactions and ListTransactions (KIP-664).
record TransactionAdminHandlers(CoordinatorTopic topic, Transactions transactions) {
    void describe(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        DescribeTransactionsRequestData asked = ((DescribeTransactionsRequest) request.body()).data();
        List<CompletableFuture<TransactionState>> states =
                asked.transactionalIds().stream().map(this::describe).toList();
        call.replyWith(() -> Results.ofAll(states)
                .thenApply(all -> new DescribeTransactionsResponse(
                        new DescribeTransactionsResponseData().setTransactionStates(all))));
    }

    private CompletableFuture<TransactionState> describe(String id) {
        if (id.isEmpty()) return CompletableFuture.completedFuture(failed(id, Errors.INVALID_REQUEST));
        return transactions
                .describe(id)
                .thenApply(known -> known.map(found -> state(id, found))
                        .orElseGet(() -> failed(id, Errors.TRANSACTIONAL_ID_NOT_FOUND)))
                .exceptionally(failure -> failed(id, Errors.forException(ErrorResponses.causeOf(failure))));
    }

    private static TransactionState failed(String id, Errors error) {
        return new TransactionState().setTransactionalId(id).setErrorCode(error.code());
    }

    private static TransactionState state(String id, Transaction transaction) {
        TransactionState state = new TransactionState()
                .setTransactionalId(id)
                .setTransactionState(transaction.status().title())
                .setTransactionTimeoutMs(transaction.timeoutMs())
                .setTransactionStartTimeMs(transaction.startMs())
                .setProducerId(transaction.producerId())
                .setProducerEpoch(transaction.epoch());
        TreeMap<String, List<Integer>> topics = new TreeMap<>();
        transaction
                .partitions()
                .forEach(partition -> topics.computeIfAbsent(partition.topic(), _ -> new ArrayList<>())
                        .add(partition.partition()));
        topics.forEach((name, partitions) ->
                state.topics().add(new TopicData().setTopic(name).setPartitions(partitions)));
        return state;
    }

    /// Looking for transactions in a cluster that never had one creates nothing.
    void list(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        ListTransactionsRequestData asked = ((ListTransactionsRequest) request.body()).data();
        call.replyWith(() -> {
            TransactionFilter filter = new TransactionFilter(
                    asked.stateFilters(),
                    asked.producerIdFilters(),
                    asked.durationFilter(),
                    Optional.ofNullable(asked.transactionalIdPattern()).filter(pattern -> !pattern.isEmpty()));
            ListTransactionsResponseData data =
                    new ListTransactionsResponseData().setUnknownStateFilters(filter.unknownStates());
            if (topic.image().isEmpty()) return CompletableFuture.completedFuture(new ListTransactionsResponse(data));
            return topic.ready().thenCompose(_ -> transactions.all(filter)).thenApply(all -> {
                all.forEach((id, transaction) -> data.transactionStates()
                        .add(new ListTransactionsResponseData.TransactionState()
                                .setTransactionalId(id)
                                .setProducerId(transaction.producerId())
                                .setTransactionState(transaction.status().title())));
                return new ListTransactionsResponse(data);
            });
        });
    }
}
