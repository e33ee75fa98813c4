package io.chronik.groups.coordinator;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TrashImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.KRaftCoordinatorMetadataDelta;
import org.apache.kafka.coordinator.common.runtime.KRaftCoordinatorMetadataImage;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard.DeletedTopic;

/// Keeps the group offsets of trashed topics, and brings them back after a restore, by writing the [OffsetMoves] of
/// each loaded partition of `__consumer_offsets`. Any thread.
///
/// The moves are written when the trash changes. A partition that missed that, because it was loading or the write
/// failed, catches up before its next offset commit or fetch.
@SuppressWarnings("ReferenceEquality") // A trash that is the same object has not changed.
final class TrashedOffsets {
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final GroupCoordinator library;
    private final Time time;
    // Guarded by this.
    private final Map<Integer, Attempt> attempts = new HashMap<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private CompletableFuture<Void> nextImage = new CompletableFuture<>();

    private record Attempt(TrashImage trash, CompletableFuture<Void> committed) {}

    TrashedOffsets(GroupCoordinator library, Time time) {
        this.library = library;
        this.time = time;
    }

    /// Call before [#updateLibrary] with the same image.
    void onImage(ClusterImage next) {
        CompletableFuture<Void> waiting;
        synchronized (this) {
            boolean changed = next.trash() != image.trash();
            image = next;
            if (changed) moveAll();
            waiting = nextImage;
            nextImage = new CompletableFuture<>();
        }
        waiting.complete(null);
    }

    /// Passes the step to `next` on to the library, which may block. The library deletes the offsets under a
    /// deleted topic's name, also in a partition that has missed their move. So that part of it is not told
    /// the names of topics that went into the trash.
    void updateLibrary(TopicMetadata.Step step, ClusterImage next) {
        List<DeletedTopic> trashed = step.deleted().stream()
                .filter(topic -> next.trash().currentIds().containsKey(topic.id()))
                .toList();
        if (trashed.isEmpty()) {
            library.onMetadataUpdate(step.delta(), step.image());
            return;
        }
        var runtime = LibraryOffsets.runtime(library);
        runtime.onMetadataUpdate(
                new KRaftCoordinatorMetadataDelta(step.delta()), new KRaftCoordinatorMetadataImage(step.image()));
        // What is left when nothing needs to move are the offsets of open transactions.
        var _ = runtime.<Void>scheduleWriteAllOperation("clear-trashed-names", shard -> {
            List<CoordinatorRecord> moves = moves(shard, next);
            return moves.isEmpty() ? shard.onTopicsDeleted(trashed) : new CoordinatorResult<>(moves, false);
        });
        library.onMetadataUpdate(step.deletionsWithoutNamesOf(Set.copyOf(trashed)), step.image());
    }

    /// The partition is loaded anew, so another coordinator may have changed it.
    synchronized void onLoad(int partition) {
        attempts.remove(partition);
    }

    /// Ensures that the moves precede whatever the caller submits next for `group`.
    synchronized void beforeCommit(String group) {
        var _ = catchUp(group);
    }

    /// Completes when the offsets of `group` reflect the trash of `newest`, or a later one. Otherwise a consumer of a
    /// restored topic could find no offset, and reset its position.
    synchronized CompletableFuture<Void> whenCurrent(String group, ClusterImage newest) {
        boolean behind = image.appliedIndex() < newest.appliedIndex() && image.trash() != newest.trash();
        return behind ? nextImage.thenCompose(_ -> whenCurrent(group, newest)) : catchUp(group);
    }

    synchronized void close() {
        nextImage.completeExceptionally(Errors.NOT_COORDINATOR.exception());
    }

    private void moveAll() {
        try {
            for (TopicPartition loaded : LibraryOffsets.runtime(library).activeCoordinators()) {
                var _ = move(loaded.partition());
            }
        } catch (NotCoordinatorException shutDown) {
            attempts.clear(); // The next coordinator catches up.
        }
    }

    private CompletableFuture<Void> catchUp(String group) {
        if (image.trash().deletions().isEmpty()) return DONE;
        int partition = library.partitionFor(group);
        Attempt last = attempts.get(partition);
        boolean stands = last != null && last.trash == image.trash() && !last.committed.isCompletedExceptionally();
        return last != null && stands ? last.committed : move(partition);
    }

    private CompletableFuture<Void> move(int partition) {
        ClusterImage followed = image;
        CompletableFuture<Void> committed = LibraryOffsets.runtime(library)
                .<Void>scheduleWriteOperation(
                        "follow-trash",
                        new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, partition),
                        shard -> new CoordinatorResult<>(moves(shard, followed), false))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(retriable(failure)));
        attempts.put(partition, new Attempt(followed.trash(), committed));
        return committed;
    }

    private List<CoordinatorRecord> moves(GroupCoordinatorShard shard, ClusterImage followed) {
        List<CoordinatorRecord> records = new ArrayList<>();
        long nowMs = time.milliseconds();
        LibraryOffsets.of(shard)
                .forEach((group, offsets) -> records.addAll(OffsetMoves.of(group, offsets, followed, nowMs)));
        return records;
    }

    private static Throwable retriable(Throwable failure) {
        return switch (Errors.forException(failure)) {
            case NOT_COORDINATOR, NOT_LEADER_OR_FOLLOWER -> Errors.NOT_COORDINATOR.exception();
            default -> Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
        };
    }
}
