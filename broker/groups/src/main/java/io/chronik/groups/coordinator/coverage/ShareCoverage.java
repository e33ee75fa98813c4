package io.chronik.groups.coordinator.coverage;

import io.chronik.groups.coordinator.coverage.CoveredPartitions.Gap;
import io.chronik.metadata.TopicImage;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.coordinator.Results;
import io.chronik.partitions.coordinator.ShareStateAdmin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the states that share groups lack, as [CoveredPartitions] finds them. Nothing else creates one, except a
/// reset. Every step can be repeated, also by another coordinator. Any thread.
///
/// A group's creations, resets and deletions of offsets take turns, because each has several steps.
public final class ShareCoverage {
    private static final Logger LOG = LoggerFactory.getLogger(ShareCoverage.class);
    private static final CompletableFuture<Boolean> COVERED = CompletableFuture.completedFuture(true);

    /// @param runtime of Kafka's group coordinator
    /// @param partitionFor a group's partition of `__consumer_offsets`
    public record Shards(
            Supplier<CoordinatorRuntime<GroupCoordinatorShard, CoordinatorRecord>> runtime,
            ToIntFunction<String> partitionFor,
            Function<GroupCoordinatorShard, CoveredPartitions> view) {}

    private final Shards shards;
    private final Supplier<ShareStateAdmin> states;
    private final Timer timer;

    // Guarded by this.
    /// Keyed by group: the end of its last turn.
    private final Map<String, CompletableFuture<Void>> lastTurns = new HashMap<>();
    /// Keyed by group: the creation that has not begun. Callers share it, so that an outage queues no more than one.
    private final Map<String, CompletableFuture<Boolean>> queued = new HashMap<>();

    public ShareCoverage(Shards shards, Supplier<ShareStateAdmin> states, Timer timer) {
        this.shards = shards;
        this.states = states;
        this.timer = timer;
    }

    public CompletableFuture<List<Gap>> gaps(String groupId) {
        return shards.runtime
                .get()
                .scheduleReadOperation(
                        "find-share-gaps",
                        offsets(shards.partitionFor.applyAsInt(groupId)),
                        (shard, _) -> shards.view.apply(shard).gaps(groupId));
    }

    /// Completes with whether the group's gaps are closed, and with false after `patienceMs`. The work goes on.
    public CompletableFuture<Boolean> cover(String groupId, long patienceMs) {
        CompletableFuture<Boolean> covered = cover(groupId).copy();
        TimerTask patience = after(patienceMs, () -> covered.complete(false));
        return covered.whenComplete((_, _) -> patience.cancel());
    }

    CompletableFuture<Boolean> cover(String groupId) {
        CompletableFuture<Boolean> covered = new CompletableFuture<>();
        synchronized (this) {
            CompletableFuture<Boolean> shared = queued.putIfAbsent(groupId, covered);
            if (shared != null) return shared;
        }
        var _ = inTurn(groupId, () -> {
                    synchronized (this) {
                        queued.remove(groupId);
                    }
                    return close(groupId, List.of());
                })
                .whenComplete((closed, failure) -> covered.complete(failure == null && closed));
        return covered;
    }

    /// Runs `change` of the group's offsets once the group has no gaps, or fails with a retriable error.
    ///
    /// @param topics that a group without members takes up first
    public <T> CompletableFuture<T> whenCovered(
            String groupId, List<TopicImage> topics, Supplier<CompletableFuture<T>> change) {
        return inTurn(
                groupId,
                () -> close(groupId, topics)
                        .thenCompose(closed -> closed
                                ? change.get()
                                : CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception(
                                        "The share coordinator did not store the state of the group's new partitions."
                                                + " Run `chronik health`, and try again."))));
    }

    private <T> CompletableFuture<T> inTurn(String groupId, Supplier<CompletableFuture<T>> work) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        CompletableFuture<?> before;
        synchronized (this) {
            before = lastTurns.put(groupId, end);
        }
        return (before == null ? COVERED : before).thenCompose(_ -> work.get()).whenComplete((_, _) -> {
            synchronized (this) {
                lastTurns.remove(groupId, end);
            }
            end.complete(null);
        });
    }

    /// False if the share coordinator has failed. A failure of the group coordinator fails the future.
    private CompletableFuture<Boolean> close(String groupId, List<TopicImage> topics) {
        int partition = shards.partitionFor.applyAsInt(groupId);
        CompletableFuture<?> takenUp = topics.isEmpty()
                ? COVERED
                : write(
                        partition,
                        view -> new CoordinatorResult<>(
                                view.mayReset(groupId) ? view.takeUp(groupId, topics) : List.of()));
        return takenUp.thenCompose(_ -> write(partition, view -> {
                    List<Gap> gaps = view.gaps(groupId);
                    return new CoordinatorResult<>(view.beforeCreation(groupId, gaps), gaps);
                }))
                .thenCompose(gaps -> gaps.isEmpty()
                        ? COVERED
                        : create(groupId, gaps)
                                .thenCompose(created -> created
                                        ? finish(partition, groupId, gaps)
                                        : CompletableFuture.completedFuture(false)));
    }

    private CompletableFuture<Boolean> create(String groupId, List<Gap> gaps) {
        return forEach(
                        groupId,
                        gaps,
                        (key, gap) -> states.get()
                                .create(
                                        key,
                                        gap.groupEpoch(),
                                        gap.startOffsets().getOrDefault(key.partition(), 0L)))
                .exceptionally(failure -> {
                    LOG.atWarn()
                            .addKeyValue("group", groupId)
                            .addKeyValue("reason", ErrorResponses.causeOf(failure))
                            .log("The state of a share group's new partitions was not stored; retrying");
                    return false;
                });
    }

    /// Deleting a group takes no turn, so it may have overtaken the creation.
    private CompletableFuture<Boolean> finish(int partition, String groupId, List<Gap> gaps) {
        return write(
                        partition,
                        view -> new CoordinatorResult<>(
                                view.afterCreation(groupId, gaps),
                                gaps.stream()
                                        .filter(gap -> view.isAbandoned(groupId, gap))
                                        .toList()))
                .thenCompose(abandoned ->
                        forEach(groupId, abandoned, (key, _) -> states.get().delete(key)));
    }

    private static CompletableFuture<Boolean> forEach(
            String groupId, List<Gap> gaps, BiFunction<SharePartitionKey, Gap, CompletableFuture<Void>> call) {
        List<CompletableFuture<Void>> calls = new ArrayList<>();
        for (Gap gap : gaps) {
            for (int partition : gap.startOffsets().keySet())
                calls.add(call.apply(SharePartitionKey.getInstance(groupId, gap.topicId(), partition), gap));
        }
        return Results.ofAll(calls).thenApply(_ -> true);
    }

    /// Completes when all that `operation` has seen is committed, also if it has no records.
    <T> CompletableFuture<T> write(
            int partition, Function<CoveredPartitions, CoordinatorResult<T, CoordinatorRecord>> operation) {
        try {
            return shards.runtime
                    .get()
                    .scheduleWriteOperation(
                            "cover-share-partitions",
                            offsets(partition),
                            shard -> operation.apply(shards.view.apply(shard)));
        } catch (NotCoordinatorException shutDown) {
            return CompletableFuture.failedFuture(shutDown);
        }
    }

    TimerTask after(long delayMs, Runnable action) {
        TimerTask task = new TimerTask(delayMs) {
            @Override
            public void run() {
                action.run();
            }
        };
        timer.add(task);
        return task;
    }

    private static TopicPartition offsets(int partition) {
        return new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, partition);
    }
}
