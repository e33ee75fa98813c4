package io.chronik.queues.state;

import io.chronik.api.request.ApiHandler;
import io.chronik.coordinators.Coordinator;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.partitions.coordinator.Results;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.server.share.SharePartitionKey;

/// Handles the share coordinator's five APIs. Results are in the order of the request.
record StateHandler(CoordinatorTopic topic, Coordinator<StateShards> coordinator) implements ApiHandler {
    @Override
    public void handle(ClientRequest request) {
        new CoordinatorRequest(request)
                .replyWith(() -> respond(StateApi.of(request.header().apiKey()), request));
    }

    private <P, R> CompletableFuture<AbstractResponse> respond(StateApi<?, P, R> api, ClientRequest received) {
        StateApi.Request<P> request = api.requestIn(received.body().data());
        boolean incomplete = request.groupId().isEmpty()
                || request.topics().isEmpty()
                || request.topics().stream()
                        .anyMatch(asked -> asked.partitions().isEmpty());
        if (incomplete)
            return CompletableFuture.completedFuture(api.toResponse().apply(List.of())); // As Kafka does.
        if (!StateRecords.canStore(request.groupId()))
            throw new InvalidRequestException("The group id is too long to be stored.");
        return topic.ready().thenCompose(_ -> {
            StateShards shards = coordinator.shards();
            List<CompletableFuture<StateApi.OfTopic<R>>> topics = new ArrayList<>();
            for (StateApi.OfTopic<P> asked : request.topics()) {
                List<CompletableFuture<R>> results = new ArrayList<>();
                for (P partition : asked.partitions()) {
                    var key = SharePartitionKey.getInstance(
                            request.groupId(),
                            asked.topicId(),
                            api.partitionOf().applyAsInt(partition));
                    results.add(shards.call(api, key, partition));
                }
                topics.add(Results.ofAll(results).thenApply(done -> new StateApi.OfTopic<>(asked.topicId(), done)));
            }
            return Results.ofAll(topics).thenApply(api.toResponse());
        });
    }
}
