package io.chronik.partitions.api.records;

import io.chronik.api.records.BatchCheck;
import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.metadata.ClusterImage;
import io.chronik.replication.Partition;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Runs the [checks][BatchCheck] of produced batches, and releases a connection's batches for a partition in the
/// order in which they arrived, whatever the order in which their checks end. Other partitions and other
/// connections do not wait. The number of waiting batches is bounded by the requests in flight.
///
/// Thread-safe, provided that the calls for one connection do not overlap.
final class CheckedBatches {
    private static final RateLimitedLogger FAILED =
            new RateLimitedLogger(LoggerFactory.getLogger(CheckedBatches.class), Level.ERROR);

    /// The check of a batch that only has to wait for earlier ones.
    private static final BatchCheck ACCEPT = (_, _) -> CompletableFuture.completedFuture(Optional.empty());

    private static final Rejected NOT_LEADER =
            new Rejected(Errors.NOT_LEADER_OR_FOLLOWER, Errors.NOT_LEADER_OR_FOLLOWER.message());

    /// What becomes of a checked batch. Neither method may throw.
    interface Continuation {
        /// The check has ended during [#submit], and no earlier batch was waiting.
        void onCheckedAtOnce(Optional<Rejected> rejection);

        /// Called on any thread. The next batch is released when this returns.
        void onCheckedLater(Optional<Rejected> rejection);
    }

    private record Key(long connectionId, Partition partition) {}

    private final BatchCheck.Source checks;

    /// Completes when the newest waiting batch has been released.
    private final Map<Key, CompletableFuture<?>> lastWaiting = new ConcurrentHashMap<>();

    CheckedBatches(BatchCheck.Source checks) {
        this.checks = checks;
    }

    @Nullable
    BatchCheck forTopic(ClusterImage image, String topic) {
        return checks.forTopic(image, topic);
    }

    /// The check to [#submit] a batch with, or null if the batch can be appended right away. Earlier batches can be
    /// waiting even if the topic's check has been switched off since.
    @Nullable
    BatchCheck find(@Nullable BatchCheck ofTopic, long connectionId, Partition partition) {
        if (ofTopic != null) return ofTopic;
        return !lastWaiting.isEmpty() && lastWaiting.containsKey(new Key(connectionId, partition)) ? ACCEPT : null;
    }

    void submit(BatchCheck check, long connectionId, Partition partition, MemoryRecords records, Continuation next) {
        // A follower rejects the batch here, because it could become the leader before the batch reaches its lane.
        CompletableFuture<Optional<Rejected>> result = partition.view().leading()
                ? start(check, connectionId, records).exceptionally(CheckedBatches::failed)
                : CompletableFuture.completedFuture(Optional.of(NOT_LEADER));
        Key key = new Key(connectionId, partition);
        CompletableFuture<?> earlier = lastWaiting.get(key);
        if (earlier == null && result.isDone()) {
            next.onCheckedAtOnce(result.resultNow());
            return;
        }
        CompletableFuture<Optional<Rejected>> inTurn =
                earlier == null ? result : earlier.thenCombine(result, (_, rejection) -> rejection);
        CompletableFuture<?> released = inTurn.thenAccept(next::onCheckedLater);
        lastWaiting.put(key, released);
        var _ = released.whenComplete((_, _) -> lastWaiting.remove(key, released));
    }

    private static CompletableFuture<Optional<Rejected>> start(
            BatchCheck check, long connectionId, MemoryRecords records) {
        try {
            return check.check(records.buffer(), connectionId);
        } catch (RuntimeException | Error failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private static Optional<Rejected> failed(Throwable failure) {
        FAILED.line().setCause(failure).log("rejected a batch because checking it threw an exception");
        return Optional.of(new Rejected(
                Errors.UNKNOWN_SERVER_ERROR, "The batch was not appended because checking it failed; see the log."));
    }
}
