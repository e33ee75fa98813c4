package io.chronik.transactions.coordinator;

import io.chronik.api.records.CommitPause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorTimer;

/// One shard's part of a [CommitPause]: the commits that wait, and what has been committed. Owned by the shard.
final class CommitGate {
    private final CoordinatorTimer<CoordinatorRecord> timer;
    private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
    private final Map<String, Long> lastCommitMsByTopic = new HashMap<>();
    private long commitCount;
    private final Set<Integer> holders = new HashSet<>();

    CommitGate(CoordinatorTimer<CoordinatorRecord> timer) {
        this.timer = timer;
    }

    /// It opens by itself, because the node that closed it may be gone.
    void closeFor(int holder, long durationMs) {
        holders.add(holder);
        timer.schedule("commit pause " + holder, durationMs, TimeUnit.MILLISECONDS, true, () -> {
            release(holder);
            return new CoordinatorResult<>(List.of());
        });
    }

    void release(int holder) {
        if (holders.remove(holder) && holders.isEmpty()) open();
    }

    void open() {
        holders.clear();
        List<CompletableFuture<Void>> released = List.copyOf(waiting);
        waiting.clear();
        released.forEach(commit -> commit.complete(null));
    }

    boolean holdsBack(Transaction next) {
        return !holders.isEmpty() && isCommitting(next);
    }

    CompletableFuture<Void> whenOpen() {
        CompletableFuture<Void> opened = new CompletableFuture<>();
        waiting.add(opened);
        return opened;
    }

    void onChanged(Transaction transaction) {
        if (!isCommitting(transaction)) return;
        commitCount++;
        for (TopicPartition partition : transaction.partitions())
            lastCommitMsByTopic.put(partition.topic(), transaction.updatedMs());
    }

    void forgetTopicsBefore(long oldestMs) {
        lastCommitMsByTopic.values().removeIf(commitMs -> commitMs < oldestMs);
    }

    CommitPause.Shard describe(int partition, int leaderEpoch, Collection<Transaction> transactions, long nowMs) {
        long committingMs = -1;
        Set<String> committing = new HashSet<>();
        for (Transaction transaction : transactions) {
            if (!isCommitting(transaction)) continue;
            committingMs = Math.max(committingMs, Math.max(0, nowMs - transaction.updatedMs()));
            transaction.partitions().forEach(written -> committing.add(written.topic()));
        }
        return new CommitPause.Shard(
                partition,
                leaderEpoch,
                commitCount,
                committingMs,
                List.copyOf(lastCommitMsByTopic.keySet()),
                List.copyOf(committing));
    }

    private static boolean isCommitting(Transaction transaction) {
        return transaction.status() == Transaction.Status.PREPARE_COMMIT;
    }
}
