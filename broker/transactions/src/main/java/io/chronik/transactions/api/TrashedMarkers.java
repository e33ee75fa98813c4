package io.chronik.transactions.api;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TransactionOutcome;
import io.chronik.metadata.controller.trash.MissedMarkers;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.server.trash.TrashChange;
import io.chronik.transactions.coordinator.MarkerWriter;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/// Records a transaction's outcome in the metadata for those of its topics that were deleted while it was open, so
/// that a restore can end it the same way ([MissedMarkers]). Any thread.
record TrashedMarkers(MetadataService metadata) {
    /// Empty if `image` has no such topic among `partitions`, or has the outcome already. Otherwise the result
    /// completes when this node's image has it.
    Optional<CompletableFuture<?>> record(MarkerWriter.End end, Set<TopicPartition> partitions, ClusterImage image) {
        if (image.trash().deletions().isEmpty()) return Optional.empty();
        TransactionOutcome outcome = new TransactionOutcome(
                end.producer().producerId(),
                end.producer().epoch(),
                end.coordinatorEpoch(),
                end.commits(),
                end.version());
        Set<String> topics = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Optional<Integer> statePartition = Optional.of(end.statePartition())
                .filter(_ -> MetadataVersions.finalized(image) >= MetadataVersions.WHOLE_COPIES);
        MissedMarkers.Ended ended = new MissedMarkers.Ended(outcome, end.startMs(), topics, statePartition);
        if (MissedMarkers.toRecord(ended, image.trash()).isEmpty()) return Optional.empty();
        if (MissedMarkers.isFenced(end.statePartition(), end.coordinatorEpoch(), image))
            return Optional.of(CompletableFuture.failedFuture(Errors.TRANSACTION_COORDINATOR_FENCED.exception()));
        return Optional.of(TrashChange.DECISION.submit(metadata, new TrashChange.RecordOutcome(ended)));
    }
}
