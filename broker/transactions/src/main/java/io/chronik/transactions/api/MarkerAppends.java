package io.chronik.transactions.api;

import io.chronik.api.request.ErrorMapping;
import io.chronik.log.batch.EndMarker;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.partitions.coordinator.TransactionParticipant;
import io.chronik.replication.ReplicaWriter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.IntPredicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/// Appends transaction markers to the partitions that this node leads. Markers for a topic with a
/// [TransactionParticipant], such as `__consumer_offsets`, go through its coordinator. Any thread.
record MarkerAppends(PartitionLookup lookup, Coordinators coordinators) {
    /// Long enough for the ISR to shrink if a replica has failed.
    private static final int TIMEOUT_MS = 15_000;

    /// Completes with NONE when the marker is committed. After an error, it may or may not have been written.
    /// `isCurrent` is tested last, with the partition's leader epoch.
    CompletableFuture<Errors> append(
            EndMarker marker, short transactionVersion, TopicPartition partition, IntPredicate isCurrent) {
        if (!marker.hasProducer()) return CompletableFuture.completedFuture(Errors.INVALID_PRODUCER_ID_MAPPING);
        PartitionLookup.Found found = lookup.find(partition.topic(), Uuid.ZERO_UUID, partition.partition());
        Optional<TransactionParticipant> participant = coordinators.participant(partition.topic());
        if (participant.isPresent()) {
            // The coordinator takes its events in order, and writes in its own leader epoch only.
            int leaderEpoch = found instanceof PartitionLookup.Found.Local local
                    ? local.readOnly().view().leaderEpoch()
                    : -1;
            if (!isCurrent.test(leaderEpoch)) return CompletableFuture.completedFuture(Errors.NOT_LEADER_OR_FOLLOWER);
            return participant
                    .get()
                    .completeTransaction(partition, marker, transactionVersion)
                    .handle((_, failure) -> failure == null ? Errors.NONE : asPartitionError(failure));
        }
        return switch (found) {
            case PartitionLookup.Found.Missing(Errors error) -> CompletableFuture.completedFuture(error);
            case PartitionLookup.Found.Local local -> {
                ReplicaWriter replica = local.writer();
                CompletableFuture<Errors> answer = new CompletableFuture<>();
                replica.lane().execute(() -> {
                    if (!isCurrent.test(replica.view().leaderEpoch())) {
                        answer.complete(Errors.NOT_LEADER_OR_FOLLOWER);
                        return;
                    }
                    replica.appendMarker(
                            marker,
                            transactionVersion,
                            TIMEOUT_MS,
                            outcome -> answer.complete(ErrorMapping.of(outcome)));
                });
                yield answer;
            }
        };
    }

    /// The sender expects the errors of a partition leader, not those of a coordinator.
    private static Errors asPartitionError(Throwable failure) {
        Throwable cause = ErrorResponses.causeOf(failure);
        // A coordinator that shuts down rejects the events that wait.
        Errors error =
                cause instanceof RejectedExecutionException ? Errors.NOT_COORDINATOR : Errors.forException(cause);
        return switch (error) {
            case COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS, NOT_COORDINATOR ->
                Errors.NOT_LEADER_OR_FOLLOWER;
            default -> error;
        };
    }
}
