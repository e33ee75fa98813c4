package io.chronik.queues.state;

import io.chronik.base.Backoff;
import io.chronik.base.Lane;
import io.chronik.coordinators.Coordinator;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.server.share.SharePartitionKey;

/// Takes a call to the share coordinator of its key, on this node or another, and repeats it while the coordinator
/// moves or loads. Any thread.
record StateClient(
        StateService.Context node, CoordinatorTopic topic, Coordinator<StateShards> local, PeerCalls remote) {
    /// While the coordinator moves or loads. A failover waits this long at most after the new one is ready.
    private static final Backoff BACKOFF = new Backoff(5, 40);
    /// While the coordinator cannot commit, as with too few in-sync replicas.
    private static final long UNAVAILABLE_PAUSE_MS = 250;

    private record Call<P, R>(
            StateApi<?, P, R> api, SharePartitionKey key, IntFunction<P> request, CompletableFuture<R> result) {}

    /// Creates the state topic if necessary. The future has a result without an error, or fails with the error's
    /// exception; with COORDINATOR_NOT_AVAILABLE after `patienceMs`.
    ///
    /// @param request makes the request of one attempt, given the leader epoch of the coordinator that it goes to
    <P, R> CompletableFuture<R> call(
            StateApi<?, P, R> api, SharePartitionKey key, long patienceMs, IntFunction<P> request) {
        // Another node would never give a result for it, and the call would be repeated without end.
        if (!StateRecords.canStore(key.groupId()))
            return CompletableFuture.failedFuture(
                    Errors.GROUP_ID_NOT_FOUND.exception("The group id is empty or too long."));
        return topic.ready().thenCompose(_ -> {
            Call<P, R> call = new Call<>(api, key, request, new CompletableFuture<>());
            Lane.Timer patience =
                    node.lane().after(patienceMs, () -> call.result().completeExceptionally(noResponse(patienceMs)));
            attempt(call, BACKOFF.firstMs());
            return call.result().whenComplete((_, _) -> patience.cancel());
        });
    }

    private static ApiException noResponse(long patienceMs) {
        return Errors.COORDINATOR_NOT_AVAILABLE.exception("No share coordinator responded within " + patienceMs
                + " ms. Check the leaders and the ISR of " + Topic.SHARE_GROUP_STATE_TOPIC_NAME + ".");
    }

    private <P, R> void attempt(Call<P, R> call, long pauseMs) {
        if (call.result().isDone()) return;
        var _ = send(call).whenComplete((result, failure) -> {
            ApiError error =
                    failure == null ? call.api().errorOf().apply(result) : new ApiError(Errors.NOT_COORDINATOR);
            if (error.isSuccess()) call.result().complete(result);
            else if (!isPassing(error.error(), call.key())) call.result().completeExceptionally(error.exception());
            else {
                long waitMs = error.is(Errors.COORDINATOR_NOT_AVAILABLE) && pauseMs == BACKOFF.maxMs()
                        ? UNAVAILABLE_PAUSE_MS
                        : pauseMs;
                node.lane().after(waitMs, () -> attempt(call, BACKOFF.after(pauseMs)));
            }
        });
    }

    /// Fails if no coordinator was reached.
    private <P, R> CompletableFuture<R> send(Call<P, R> call) {
        List<PartitionImage> partitions =
                topic.image().map(TopicImage::partitions).orElse(List.of());
        if (partitions.isEmpty()) return unreachable();
        int index = StateShards.partitionFor(call.key(), partitions.size());
        PartitionImage coordinator = partitions.get(index);
        if (!coordinator.hasLeader()) return unreachable();
        P request = call.request().apply(coordinator.leaderEpoch());
        if (coordinator.leader() != node.nodeId())
            return remote.send(call.api(), call.key(), request, index, coordinator);
        try {
            return local.shards().call(call.api(), call.key(), request);
        } catch (ApiException notStarted) {
            return unreachable();
        }
    }

    private static <R> CompletableFuture<R> unreachable() {
        return CompletableFuture.failedFuture(Errors.NOT_COORDINATOR.exception());
    }

    private boolean isPassing(Errors error, SharePartitionKey key) {
        return switch (error) {
            case NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE -> true;
            // The coordinator has not heard of a new partition yet.
            case UNKNOWN_TOPIC_OR_PARTITION ->
                key.partition() >= 0
                        && node.metadata()
                                .image()
                                .partition(key.topicIdPartition())
                                .isPresent();
            default -> false;
        };
    }
}
