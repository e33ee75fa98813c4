package io.chronik.api.records;

import io.chronik.base.Backoff;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.internals.Topic;

/// Keeps this node's transaction coordinators from deciding commits, so that a backup or a query can find offsets at
/// which no transaction is committed in part (`docs/design/backup.md`). Records and aborts go on. Any thread.
public interface CommitPause {
    /// The holder of a backup's pause. That of a query's is the id of its node.
    int BACKUP = -1;
    /// Never pauses, so resuming for it only reads the state.
    int NOBODY = -2;

    /// How long commits wait if the holder never resumes them.
    long PAUSE_MS = 2_000;

    /// A commit that takes longer is stalled, and the others do not wait for it.
    long DRAIN_MS = 1_000;

    /// The state of one partition of `__transaction_state`.
    ///
    /// @param commitCount changes with every commit that is decided
    /// @param committingMs the age of the oldest commit whose markers are not all written, or -1 if there is none
    /// @param topics those that transactions have committed to lately
    /// @param committingTopics those of the commits whose markers are not all written
    record Shard(
            int partition,
            int leaderEpoch,
            long commitCount,
            long committingMs,
            List<String> topics,
            List<String> committingTopics) {
        public boolean isDrained() {
            return committingMs < 0;
        }

        /// Whether its coordinator has not been replaced.
        public boolean isCurrent(ClusterImage image) {
            List<PartitionImage> states = coordinators(image);
            return partition < states.size() && states.get(partition).leaderEpoch() == leaderEpoch;
        }
    }

    /// New commits wait for `durationMs` from now, and for other holders; 0 ends the pause of this one. There is a
    /// future for each partition that is led here, and it fails if that is not loaded.
    List<CompletableFuture<Shard>> pause(int holder, long durationMs);

    static List<PartitionImage> coordinators(ClusterImage image) {
        return image.topic(Topic.TRANSACTION_STATE_TOPIC_NAME)
                .map(TopicImage::partitions)
                .orElse(List.of());
    }

    /// Pauses commits, and waits briefly for the markers of those that are decided. Blocks.
    default List<Shard> drain(int holder) {
        Backoff polls = new Backoff(1, 32);
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DRAIN_MS);
        for (long waitMs = polls.firstMs(); ; waitMs = polls.after(waitMs)) {
            List<Shard> shards = await(pause(holder, PAUSE_MS));
            long oldestMs = shards.stream().mapToLong(Shard::committingMs).max().orElse(-1);
            if (oldestMs < 0 || oldestMs >= DRAIN_MS || System.nanoTime() - endNs >= 0) return shards;
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(waitMs));
        }
    }

    /// Ends the holder's pause, if it has one. Blocks.
    default List<Shard> resume(int holder) {
        return await(pause(holder, 0));
    }

    private static List<Shard> await(List<CompletableFuture<Shard>> shards) {
        CompletableFuture.allOf(shards.toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> true)
                .completeOnTimeout(false, DRAIN_MS, TimeUnit.MILLISECONDS)
                .join();
        return shards.stream()
                .filter(shard -> shard.state() == Future.State.SUCCESS)
                .map(CompletableFuture::resultNow)
                .toList();
    }
}
