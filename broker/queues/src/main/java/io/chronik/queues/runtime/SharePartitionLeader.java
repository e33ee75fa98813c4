package io.chronik.queues.runtime;

import io.chronik.base.Wakeups;
import io.chronik.queues.partition.Acknowledgement;
import io.chronik.queues.redrive.RedriveQueue.Readiness;
import io.chronik.queues.state.StateStore;
import io.chronik.replication.PartitionView;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/// One share partition on the leader of its topic partition, for one leader epoch. It belongs to the lane of its
/// [ShareShard].
///
///     Loading --> Active --> Closed
///        |_____________________^
///
/// It closes when the leadership ends, the share coordinator fences it, its offsets are reset, or it has been idle.
/// The next request then loads a new one.
public final class SharePartitionLeader {
    static final ApiError NOT_LEADER = new ApiError(Errors.NOT_LEADER_OR_FOLLOWER, null);

    /// A fetch that waits for records.
    public interface Waiter {
        /// The share partition may have records now, has finished loading, or has closed.
        void onChange();
    }

    private sealed interface Stage {
        /// `statuses` is bounded by the requests in flight.
        record Loading(ShareStateLoader loader, List<CompletableFuture<PartitionStatus>> statuses) implements Stage {}

        record Active(ActivePartition partition) implements Stage {}

        record Closed(ApiError reason) implements Stage {}
    }

    private final Leadership leadership;
    private final Runnable onClosed;
    private final Runnable subscriber = this::onReplicaChange;
    /// The waiters in the order in which they began to wait, which is the order in which they are served.
    private final Set<Waiter> waiters = new LinkedHashSet<>();

    private final AtomicBoolean changePending = new AtomicBoolean();
    private volatile boolean wantsRecords;

    private Stage stage;
    private @Nullable PartitionView seen;
    private boolean announcedStart;
    private long usedMs;

    SharePartitionLeader(Leadership leadership, Runnable onClosed) {
        this.leadership = leadership;
        this.onClosed = onClosed;
        this.stage = new Stage.Loading(new ShareStateLoader(leadership, this), new ArrayList<>());
        this.usedMs = leadership.lane().nowMs();
    }

    void load() {
        leadership.replica().subscribe(subscriber);
        if (stage instanceof Stage.Loading loading) loading.loader.start();
    }

    /// @param initialOffset applies only if the stored state has no start offset
    void onLoaded(StateStore.Read read, long initialOffset) {
        if (!(stage instanceof Stage.Loading loading)) return;
        stage = new Stage.Active(new ActivePartition(leadership, read, initialOffset, this));
        onChange();
        loading.statuses.forEach(this::status);
    }

    /// The loader tries again.
    void onLoadDelayed(ApiError error) {
        if (stage instanceof Stage.Loading loading) failStatuses(loading, error);
    }

    /// Null until it has closed.
    public @Nullable ApiError closedBecause() {
        if (!leadership.lastsIn(leadership.replica().view())) close(NOT_LEADER);
        return stage instanceof Stage.Closed(ApiError reason) ? reason : null;
    }

    /// Whether the state is still being read, or the start offset of a new share partition is not stored yet.
    public boolean isStarting() {
        return stage instanceof Stage.Loading
                || (stage instanceof Stage.Active(ActivePartition partition) && !partition.hasDurableStart());
    }

    /// About how many bytes `claim` would find. It need not count beyond `minBytes`.
    public int availableBytes(Claim claim, int minBytes) {
        ActivePartition partition = use();
        if (partition == null) return 0;
        int bytes = partition.availableBytes(claim, minBytes);
        partition.settle();
        return bytes;
    }

    /// A member would acquire, after the wait that its quota demands.
    public void onFetch(long throttleMs) {
        usedMs = leadership.lane().nowMs();
        if (stage instanceof Stage.Active(ActivePartition partition)) partition.onFetch(throttleMs);
    }

    /// It starts to read the next redriven jobs, if there are any.
    public Readiness redrivenReadiness() {
        if (!(stage instanceof Stage.Active(ActivePartition active)) || !active.hasRedriven()) return Readiness.NONE;
        if (use() == null) return Readiness.NONE;
        Readiness readiness = active.redrivenReadiness();
        active.settle();
        return readiness;
    }

    public Delivery acquire(Claim claim) {
        ActivePartition partition = use();
        if (partition == null) return Delivery.NOTHING;
        Delivery delivery = partition.acquire(claim);
        partition.settle();
        return delivery;
    }

    /// Calls `onDone` when the acknowledgements are durable or have failed, which can be before this returns.
    public void acknowledge(String memberId, List<Acknowledgement> batches, Consumer<ApiError> onDone) {
        ActivePartition partition = use();
        if (partition == null) {
            onDone.accept(
                    stage instanceof Stage.Closed(ApiError reason)
                            ? reason
                            : new ApiError(
                                    Errors.INVALID_RECORD_STATE, "The member holds no record of this partition."));
            return;
        }
        partition.acknowledge(memberId, batches, onDone);
        partition.settle();
        serveWaiters(partition);
    }

    /// Makes the records that a member holds available again.
    void release(String memberId, boolean usesAttempt) {
        ActivePartition partition = catchUp();
        if (partition == null) return;
        partition.release(memberId, usesAttempt);
        partition.settle();
        serveWaiters(partition);
    }

    /// It does not catch up first, which could end those locks.
    void extendLocks(String memberId, long waitedMs) {
        if (stage instanceof Stage.Active(ActivePartition partition)) partition.extendLocks(memberId, waitedMs);
    }

    /// No change after the last [#acquire] or [#availableBytes] is missed.
    @SuppressWarnings("ReferenceEquality") // Every change publishes a new view.
    public void addWaiter(Waiter waiter) {
        waiters.add(waiter);
        wantsRecords = true;
        if (stage instanceof Stage.Active && leadership.replica().view() != seen) onReplicaChange();
    }

    public void removeWaiter(Waiter waiter) {
        waiters.remove(waiter);
    }

    boolean hasWaitingFetch() {
        return !waiters.isEmpty();
    }

    void status(CompletableFuture<PartitionStatus> result) {
        ActivePartition partition = use();
        if (partition != null) {
            partition.scan();
            PartitionStatus status = partition.status();
            partition.settle();
            result.complete(status);
        } else if (stage instanceof Stage.Loading loading) {
            loading.statuses.add(result);
        } else if (stage instanceof Stage.Closed(ApiError reason)) {
            result.completeExceptionally(reason.exception());
        }
    }

    /// Empty unless it is active.
    Optional<PartitionStatus> peek() {
        return stage instanceof Stage.Active(ActivePartition partition)
                ? Optional.of(partition.status())
                : Optional.empty();
    }

    /// Called periodically. It frees what is no longer needed, and notices changes that cause no event of their own.
    void sweep() {
        onChange();
        boolean idle = waiters.isEmpty()
                && leadership.lane().nowMs() - usedMs >= leadership.context().idleMs();
        if (stage instanceof Stage.Active(ActivePartition partition)) {
            partition.dropOldReads();
            idle = idle && partition.isAtRest();
        }
        if (idle) close(NOT_LEADER);
    }

    void close(ApiError reason) {
        Stage before = stage;
        if (before instanceof Stage.Closed) return;
        stage = new Stage.Closed(reason);
        leadership.replica().unsubscribe(subscriber);
        onClosed.run();
        if (before instanceof Stage.Active(ActivePartition partition)) partition.close(reason);
        if (before instanceof Stage.Loading loading) {
            loading.loader.cancel();
            failStatuses(loading, reason);
        }
        // A waiter may be the caller, in the middle of its own attempt.
        leadership.lane().execute(this::wakeAll);
    }

    private static void failStatuses(Stage.Loading loading, ApiError error) {
        loading.statuses.forEach(status -> status.completeExceptionally(error.exception()));
        loading.statuses.clear();
    }

    private @Nullable ActivePartition use() {
        usedMs = leadership.lane().nowMs();
        return catchUp();
    }

    /// Null unless it is active, and this node still leads.
    private @Nullable ActivePartition catchUp() {
        PartitionView view = leadership.replica().view();
        seen = view;
        if (!leadership.lastsIn(view)) close(NOT_LEADER);
        if (!(stage instanceof Stage.Active(ActivePartition partition))) return null;
        partition.catchUp(view);
        return partition;
    }

    /// Runs on any thread. While nobody waits, new records cause no event.
    private void onReplicaChange() {
        if (!wantsRecords && leadership.lastsIn(leadership.replica().view())) return;
        if (!changePending.compareAndSet(false, true)) return;
        Wakeups.submit(() -> leadership.lane().execute(() -> {
            changePending.set(false);
            wantsRecords = !waiters.isEmpty();
            onChange();
        }));
    }

    void onChange() {
        ActivePartition partition = catchUp();
        if (partition == null) return;
        partition.readInBackground();
        partition.settle();
        if (announcedStart || !partition.hasDurableStart()) {
            serveWaiters(partition);
        } else {
            announcedStart = true;
            wakeAll();
        }
    }

    private void serveWaiters(ActivePartition partition) {
        if (waiters.isEmpty() || !partition.mayDeliver()) return;
        for (Waiter waiter : List.copyOf(waiters)) {
            waiter.onChange();
            if (stage instanceof Stage.Closed || !partition.mayDeliver()) return;
        }
    }

    private void wakeAll() {
        List.copyOf(waiters).forEach(Waiter::onChange);
    }
}
