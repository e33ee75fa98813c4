package io.chronik.server.trash;

import io.chronik.host.config.NodeSettings;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.log.read.LogView;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicDeletion;
import io.chronik.metadata.TransactionOutcome;
import io.chronik.metadata.controller.trash.MissedMarkers;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaWriter;
import io.chronik.replication.WallClock;
import io.chronik.replication.append.AppendOutcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends the transactions that were open in a partition when its topic was deleted. The leader of the restored
/// partition writes each marker from the outcome in the metadata ([MissedMarkers]). A transaction without one is
/// still open at its coordinator. If it has none when it must have timed out, it is aborted.
///
/// @param abortAfterMs how long after the deletion an unknown outcome is awaited
public record RestoredTransactions(Supplier<ClusterImage> image, WallClock clock, long abortAfterMs) {
    private static final Logger LOG = LoggerFactory.getLogger(RestoredTransactions.class);

    /// Time for a coordinator to notice a timeout and record the outcome, even if it fails over meanwhile.
    private static final long GRACE_MS = 60_000;

    private static final long RECHECK_MS = 200;
    private static final short RAISING_EPOCHS = 2;

    /// With two-phase commit a transaction has no timeout, so only an operator may abort it.
    static RestoredTransactions of(Supplier<ClusterImage> image, WallClock clock, NodeSettings settings) {
        boolean twoPhase = Boolean.parseBoolean(settings.set().get("transaction.two.phase.commit.enable"));
        return new RestoredTransactions(
                image, clock, twoPhase ? Long.MAX_VALUE : settings.number("transaction.max.timeout.ms") + GRACE_MS);
    }

    /// Runs in the event that makes the partition the leader, so the markers precede the producers' next transactions.
    public void onLeading(ReplicaWriter partition, int leaderEpoch) {
        end(partition, leaderEpoch);
    }

    /// Continues by itself while an interrupted transaction is open.
    private void end(ReplicaWriter partition, int leaderEpoch) {
        PartitionView view = partition.view();
        if (!view.leading() || view.leaderEpoch() != leaderEpoch) return;
        ClusterImage now = image.get();
        // An earlier release has added partitions with lower epochs than a restored one can have.
        List<TopicDeletion> history = now.trash().deletionsOf(partition.id().topicId()).stream()
                .filter(deletion -> deletion.endEpoch() <= leaderEpoch)
                .toList();
        if (history.isEmpty()) return;
        boolean anyOpen = false;
        for (ActiveProducer producer : view.log().producers()) {
            if (producer.transactionStart() < 0) continue;
            Optional<TopicDeletion> deletion = MissedMarkers.interruptedBy(
                    history, latestEpochAt(view, producer.transactionStart(), history.getLast()));
            if (deletion.isEmpty()) continue;
            anyOpen = true;
            end(partition, producer, deletion.get(), now);
        }
        if (anyOpen) partition.lane().after(RECHECK_MS, () -> end(partition, leaderEpoch));
    }

    /// The leader epoch of the record at `offset`, or of a later one if the local log no longer has it. If no record
    /// is left, the transaction counts as from before the last deletion: its marker can then decide none wrongly.
    private static int latestEpochAt(PartitionView view, long offset, TopicDeletion last) {
        LogView log = view.log();
        boolean isUploaded = offset < view.remote().endOffset() && view.remote().lastEpoch() >= 0;
        int uploaded = isUploaded ? view.remote().lastEpoch() : Integer.MAX_VALUE;
        if (log.startOffset() == log.endOffset()) return isUploaded ? uploaded : last.endEpoch() - 1;
        return Math.min(
                uploaded, log.epochAt(Math.max(offset, log.startOffset())).orElse(Integer.MAX_VALUE));
    }

    private void end(ReplicaWriter partition, ActiveProducer producer, TopicDeletion deletion, ClusterImage now) {
        TransactionOutcome outcome = deletion.outcomes().get(producer.producerId());
        if (outcome != null && ends(outcome, producer)) {
            int coordinatorEpoch = Math.max(outcome.coordinatorEpoch(), producer.coordinatorEpoch());
            EndMarker marker =
                    new EndMarker(outcome.producerId(), outcome.producerEpoch(), coordinatorEpoch, !outcome.commits());
            partition.appendMissedMarker(marker, outcome.version(), _ -> {});
        } else if (isAbandoned(producer, deletion, now)) {
            EndMarker abort = new EndMarker(
                    producer.producerId(), producer.producerEpoch(), Math.max(0, producer.coordinatorEpoch()), true);
            partition.appendMissedMarker(abort, 0, result -> {
                if (!(result instanceof AppendOutcome.Committed)) return;
                LOG.atWarn()
                        .addKeyValue("partition", partition.id())
                        .addKeyValue("producerId", producer.producerId())
                        .addKeyValue("offset", producer.transactionStart())
                        .log("aborted a transaction that was open when the topic was deleted; its outcome is unknown");
            });
        }
    }

    /// No coordinator here knows the transactions that a mirror has copied.
    private boolean isAbandoned(ActiveProducer producer, TopicDeletion deletion, ClusterImage now) {
        return MirroredProducerIds.contains(producer.producerId())
                || (clock.retentionNowMs() - deletion.deletedMs() > abortAfterMs && allCoordinatorsLead(now));
    }

    /// False for the outcome of an earlier transaction of the same producer.
    private static boolean ends(TransactionOutcome outcome, ActiveProducer producer) {
        boolean raised = outcome.version() >= RAISING_EPOCHS && producer.producerEpoch() != Short.MAX_VALUE;
        return outcome.producerEpoch() >= producer.producerEpoch() + (raised ? 1 : 0);
    }

    /// A coordinator that is down may still have an outcome to record.
    private static boolean allCoordinatorsLead(ClusterImage image) {
        return image.topic(Topic.TRANSACTION_STATE_TOPIC_NAME).stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(PartitionImage::hasLeader);
    }
}
