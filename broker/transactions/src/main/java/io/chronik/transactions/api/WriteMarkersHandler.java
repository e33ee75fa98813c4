package io.chronik.transactions.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.log.batch.EndMarker;
import io.chronik.net.ClientRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;
import org.apache.kafka.common.requests.WriteTxnMarkersResponse;

/// Handles WriteTxnMarkers, with which a coordinator ends transactions on the partitions that this node leads. An
/// administrator sends it to abort a hanging transaction (`kafka-transactions abort`).
record WriteMarkersHandler(MarkerAppends appends, LateMarkers late) implements ApiHandler {
    @Override
    public void handle(ClientRequest request) {
        WriteTxnMarkersRequest body = (WriteTxnMarkersRequest) request.body();
        MarkerStamp stamp = MarkerStamp.of(body.data()).orElse(null);
        Map<Long, Map<TopicPartition, CompletableFuture<Errors>>> answers = new HashMap<>();
        for (TxnMarkerEntry entry : body.markers()) {
            EndMarker marker = new EndMarker(
                    entry.producerId(),
                    entry.producerEpoch(),
                    entry.coordinatorEpoch(),
                    entry.transactionResult() == TransactionResult.ABORT,
                    CommitTime.of(body.data()));
            Map<TopicPartition, CompletableFuture<Errors>> ofProducer =
                    answers.computeIfAbsent(entry.producerId(), _ -> new HashMap<>());
            for (TopicPartition partition : entry.partitions()) {
                IntPredicate isCurrent = epoch -> stamp == null || late.admits(stamp, partition, epoch);
                ofProducer.put(partition, appends.append(marker, entry.transactionVersion(), partition, isCurrent));
            }
        }
        var _ = CompletableFuture.allOf(answers.values().stream()
                        .flatMap(ofProducer -> ofProducer.values().stream())
                        .toArray(CompletableFuture[]::new))
                .whenComplete((_, failure) -> {
                    if (failure == null) request.reply(response(answers));
                    else request.fail(failure);
                });
    }

    private static WriteTxnMarkersResponse response(Map<Long, Map<TopicPartition, CompletableFuture<Errors>>> answers) {
        Map<Long, Map<TopicPartition, Errors>> errors = new HashMap<>();
        answers.forEach((producerId, ofProducer) -> {
            Map<TopicPartition, Errors> byPartition = new HashMap<>();
            ofProducer.forEach((partition, answer) -> byPartition.put(partition, answer.join()));
            errors.put(producerId, byPartition);
        });
        return new WriteTxnMarkersResponse(errors);
    }
}
