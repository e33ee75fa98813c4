package io.chronik.groups.coordinator;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TrashImage;
import io.chronik.metadata.recovery.Losses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.KRaftCoordinatorMetadataDelta;
import org.apache.kafka.coordinator.common.runtime.KRaftCoordinatorMetadataImage;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard.DeletedTopic;

/// Keeps the group offsets of trashed topics, and brings them back after a restore, and moves back those that are ahead
/// of lost records, by writing the [OffsetMoves] of each loaded partition of `__consumer_offsets`. Any thread.
///
/// The moves are written when the trash changes, or a loss is recorded. A partition that missed that, because it was
/// loading or the write failed, catches up before its next offset commit or fetch.
@SuppressWarnings("ReferenceEquality") // A part of the image that is the same object has not changed.
final class TrashedOffsets {
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final GroupCoordinator library;
    private final GroupLedgers ledgers;
    private final Time time;
    // Guarded by this.
    private final Map<Integer, Attempt> attempts = new HashMap<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private CompletableFuture<Void> nextImage = new CompletableFuture<>();

    /// Keyed by partition, as of its last committed moves.
    private final Map<Integer, List<OffsetMoves.Deferred>> deferred = new ConcurrentHashMap<>();

    private record Attempt(TrashImage trash, Losses losses, CompletableFuture<Void> committed) {}

    /// @param hidden the deferred keys that clients must not see
    /// @param producers those whose transactions have offsets of deleted topics
    private record Moved(List<OffsetMoves.Deferred> hidden, Set<Long> producers) {}

    TrashedOffsets(GroupCoordinator library, GroupLedgers ledgers, Time time) {
        this.library = library;
        this.ledgers = ledgers;
        this.time = time;
    }

    /// Call before [#updateLibrary] with the same image.
    void onImage(ClusterImage next) {
        CompletableFuture<Void> waiting;
        synchronized (this) {
            boolean changed = differ(next, image);
            if (next.trash() != image.trash()) dropFromShareGroups(retiredIds(image, next));
            image = next;
            if (changed) moveAll();
            waiting = nextImage;
            nextImage = new CompletableFuture<>();
        }
        waiting.complete(null);
    }

    /// Passes the step to `next` on to the library, which may block. The library deletes the offsets under a
    /// deleted topic's name, also in a partition that has missed their move, and takes the topic out of its share
    /// groups. So that part of it is not told of topics that went into the trash.
    void updateLibrary(TopicMetadata.Step step, ClusterImage next) {
        List<DeletedTopic> trashed = step.deleted().stream()
                .filter(topic -> next.trash().currentIds().containsKey(topic.id()))
                .toList();
        if (trashed.isEmpty()) {
            library.onMetadataUpdate(step.delta(), step.image());
            return;
        }
        var runtime = CoordinatorInternals.runtime(library);
        runtime.onMetadataUpdate(
                new KRaftCoordinatorMetadataDelta(step.delta()), new KRaftCoordinatorMetadataImage(step.image()));
        moveAll(); // For a partition that has missed the move.
        library.onMetadataUpdate(step.deletionsWithout(Set.copyOf(trashed)), step.image());
    }

    /// A transaction with offsets in `partition` has ended, so deferred keys may move now.
    synchronized void onTransactionEnded(int partition) {
        if (!deferredIn(partition).isEmpty()) {
            var _ = move(partition);
        }
    }

    /// The keys of `group` that still have the offset of a deleted topic.
    Set<TopicPartition> staleKeys(String group) {
        if (deferred.isEmpty()) return Set.of();
        return deferredIn(library.partitionFor(group)).stream()
                .filter(one -> one.group().equals(group))
                .map(OffsetMoves.Deferred::key)
                .collect(Collectors.toSet());
    }

    private List<OffsetMoves.Deferred> deferredIn(int partition) {
        return deferred.getOrDefault(partition, List.of());
    }

    /// The partition is loaded anew, so another coordinator may have changed it.
    synchronized void onLoad(int partition) {
        attempts.remove(partition);
        deferred.remove(partition);
    }

    /// Ensures that the moves precede whatever the caller submits next for `group`.
    synchronized void beforeCommit(String group) {
        var _ = catchUp(group);
    }

    /// Completes when the offsets of `group` reflect the trash of `newest`, or a later one. Otherwise a consumer of a
    /// restored topic could find no offset, and reset its position.
    synchronized CompletableFuture<Void> whenCurrent(String group, ClusterImage newest) {
        boolean behind = image.appliedIndex() < newest.appliedIndex() && differ(image, newest);
        if (behind) return nextImage.thenCompose(_ -> whenCurrent(group, newest));
        return catchUp(group)
                .thenCompose(_ -> isPostponed(group)
                        ? CompletableFuture.failedFuture(Errors.COORDINATOR_LOAD_IN_PROGRESS.exception())
                        : DONE);
    }

    private static boolean differ(ClusterImage one, ClusterImage other) {
        return one.trash() != other.trash()
                || one.recovery().losses() != other.recovery().losses();
    }

    private boolean isPostponed(String group) {
        return !deferred.isEmpty()
                && deferredIn(library.partitionFor(group)).stream()
                        .anyMatch(one -> one.isPostponed() && one.group().equals(group));
    }

    synchronized void close() {
        nextImage.completeExceptionally(Errors.NOT_COORDINATOR.exception());
    }

    /// The ids that no restore can bring back any more, because their topics were purged or have new ones.
    private static Set<Uuid> retiredIds(ClusterImage before, ClusterImage after) {
        return Stream.concat(before.trash().topics().keySet().stream(), after.trash().currentIds().keySet().stream())
                .filter(id -> exists(before, id) && !exists(after, id))
                .collect(Collectors.toSet());
    }

    private static boolean exists(ClusterImage image, Uuid id) {
        return image.topic(id).isPresent() || image.trash().topic(id).isPresent();
    }

    /// A partition that misses this keeps the ids until their groups are deleted. No request shows them.
    private void dropFromShareGroups(Set<Uuid> topicIds) {
        if (topicIds.isEmpty()) return;
        try {
            var _ = CoordinatorInternals.runtime(library)
                    .scheduleWriteAllOperation(
                            "drop-share-topics", shard -> shard.maybeCleanupShareGroupState(topicIds));
        } catch (NotCoordinatorException shutDown) {
            // As for a partition that is loading.
        }
    }

    private synchronized void moveAll() {
        try {
            for (TopicPartition loaded : CoordinatorInternals.runtime(library).activeCoordinators()) {
                var _ = move(loaded.partition());
            }
        } catch (NotCoordinatorException shutDown) {
            attempts.clear(); // The next coordinator catches up.
        }
    }

    private CompletableFuture<Void> catchUp(String group) {
        if (image.trash().deletions().isEmpty()
                && image.recovery().losses().byTopic().isEmpty()
                && deferred.isEmpty()) return DONE;
        int partition = library.partitionFor(group);
        Attempt last = attempts.get(partition);
        boolean stands = last != null
                && last.trash == image.trash()
                && last.losses == image.recovery().losses()
                && !last.committed.isCompletedExceptionally();
        return last != null && stands && staleKeys(group).isEmpty() ? last.committed : move(partition);
    }

    private CompletableFuture<Void> move(int partition) {
        ClusterImage followed = image;
        CompletableFuture<Void> committed = CoordinatorInternals.runtime(library)
                .scheduleWriteOperation(
                        "follow-trash",
                        new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, partition),
                        shard -> moves(shard, followed, deferredIn(partition)))
                .thenCompose(moved -> {
                    if (moved.hidden.isEmpty()) deferred.remove(partition);
                    else deferred.put(partition, moved.hidden);
                    return CompletableFuture.allOf(moved.producers.stream()
                            .map(producerId -> parkSent(partition, producerId, followed))
                            .toArray(CompletableFuture<?>[]::new));
                })
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(retriable(failure)));
        attempts.put(
                partition, new Attempt(followed.trash(), followed.recovery().losses(), committed));
        return committed;
    }

    private CoordinatorResult<Moved, CoordinatorRecord> moves(
            GroupCoordinatorShard shard, ClusterImage followed, List<OffsetMoves.Deferred> before) {
        long nowMs = time.milliseconds();
        Map<String, OffsetMoves> groups = new LinkedHashMap<>();
        CoordinatorInternals.offsets(shard)
                .forEach((group, offsets) -> groups.put(group, new OffsetMoves(group, offsets, followed, nowMs)));
        Function<String, OffsetMoves> ofGroup =
                group -> groups.computeIfAbsent(group, _ -> new OffsetMoves(group, Map.of(), followed, nowMs));
        List<OffsetMoves.Deferred> stale = new ArrayList<>();
        Set<Long> producers = new TreeSet<>();
        for (var transaction : CoordinatorInternals.pendingOffsets(shard).entrySet())
            transaction.getValue().forEach((group, pending) -> {
                if (stale.addAll(ofGroup.apply(group).defer(pending))) producers.add(transaction.getKey());
            });
        before.forEach(former -> ofGroup.apply(former.group()).dropIfPurged(former));
        List<CoordinatorRecord> records = new ArrayList<>();
        groups.values().forEach(moves -> records.addAll(moves.records()));
        stale.removeIf(one -> !ofGroup.apply(one.group()).isStale(one.key()));
        groups.values().forEach(moves -> stale.addAll(moves.postponed()));
        return new CoordinatorResult<>(records, new Moved(stale, producers), null, true, false);
    }

    /// Writes the [OffsetMoves#sentCopies] of one transaction. If that fails, the next move tries again. The log admits
    /// an open transaction without its id, and the operation finds no offsets of one that has ended.
    private CompletableFuture<Void> parkSent(int partition, long producerId, ClusterImage followed) {
        Optional<Short> epoch = ledgers.of(partition).flatMap(ledger -> ledger.producerEpoch(producerId));
        if (epoch.isEmpty()) return DONE;
        return CoordinatorInternals.runtime(library)
                .scheduleTransactionalWriteOperation(
                        "park-sent-offsets",
                        new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, partition),
                        "",
                        producerId,
                        epoch.get(),
                        shard -> sentCopies(shard, producerId, followed),
                        TxnOffsetCommitRequest.LAST_STABLE_VERSION_BEFORE_TRANSACTION_V2)
                .exceptionally(_ -> null);
    }

    private CoordinatorResult<Void, CoordinatorRecord> sentCopies(
            GroupCoordinatorShard shard, long producerId, ClusterImage followed) {
        var offsets = CoordinatorInternals.offsets(shard);
        List<CoordinatorRecord> records = new ArrayList<>();
        CoordinatorInternals.pendingOffsets(shard)
                .getOrDefault(producerId, Map.of())
                .forEach((group, pending) -> {
                    var moves = new OffsetMoves(
                            group, offsets.getOrDefault(group, Map.of()), followed, time.milliseconds());
                    records.addAll(moves.sentCopies(pending));
                });
        return new CoordinatorResult<>(records);
    }

    private static Throwable retriable(Throwable failure) {
        return switch (Errors.forException(failure)) {
            case NOT_COORDINATOR, NOT_LEADER_OR_FOLLOWER -> Errors.NOT_COORDINATOR.exception();
            default -> Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
        };
    }
}
