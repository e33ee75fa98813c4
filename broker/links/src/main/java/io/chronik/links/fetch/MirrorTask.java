package io.chronik.links.fetch;

import static java.util.Objects.requireNonNull;

import io.chronik.links.mirror.MirrorFailure;
import io.chronik.links.mirror.MirrorStep;
import io.chronik.links.mirror.PartitionMirror;
import io.chronik.links.mirror.SourceFetch;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaMirror;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Drives the [PartitionMirror] of one partition in one local leader epoch. Owned by the link's thread, it hands each
/// event to the partition's lane, and gets the next step back as an event.
///
/// Every event takes a new ticket. A response, a timer or a step that carries an older one is dropped, so the mirror
/// has one request outstanding.
final class MirrorTask {
    /// The partition's assignment can lag behind the metadata for a moment.
    private static final long ENDED_RETRY_MS = 100;
    /// An idle partition's mirror is given an unchanged response only this often.
    private static final long IDLE_DELIVERY_MS = 5_000;

    private static final long REFETCH_MS = 200;

    interface Listener {
        void onNeedsOffsets(MirrorTask task, SourceLeader leader);

        void onFailed(MirrorTask task, MirrorFailure failure);

        /// If not, the same records are fetched again.
        boolean mayCopy(MirrorTask task, SourceFetch fetched, long sourceStableOffset);
    }

    /// The mirror was told at `timeMs` that the source has exactly these offsets.
    private record Idle(long startOffset, long endOffset, long timeMs) {}

    private final ReplicaMirror partition;
    private final int leaderEpoch;
    private final Uuid sourceTopicId;
    private final MirrorRetention retention;
    private final FetcherEvents events;
    private final Listener listener;
    private final TaskStatus status;
    private final FirstCopy firstCopy;
    private int failureCount;
    private PartitionMirror mirror;
    private @Nullable SourceLeader leader;
    private boolean active;
    private boolean failed;
    private boolean hasBegunEmpty;
    private long ticket;
    private long fetchOffset = -1;
    private long readyAtMs;
    private @Nullable Idle lastIdle;

    /// Starts inactive.
    MirrorTask(
            ReplicaMirror partition,
            int leaderEpoch,
            Uuid sourceTopicId,
            MirrorRetention retention,
            FetcherEvents events,
            CopiedTotals totals,
            Listener listener) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.sourceTopicId = sourceTopicId;
        this.retention = retention;
        this.events = events;
        this.listener = listener;
        this.mirror = new PartitionMirror(partition, leaderEpoch, sourceTopicId, retention::onSourceStart);
        this.firstCopy = new FirstCopy(partition.view().log().endOffset() == 0, FetcherEvents.nowMs());
        this.status = new TaskStatus(partition, mirror, totals);
    }

    boolean isFor(ReplicaMirror replica, int epoch) {
        return partition.equals(replica) && leaderEpoch == epoch;
    }

    TopicIdPartition id() {
        return partition.id();
    }

    PartitionView view() {
        return partition.view();
    }

    FirstCopy firstCopy() {
        return firstCopy;
    }

    /// See [PartitionMirror#isEndInDoubt].
    boolean isEndInDoubt() {
        return mirror.isEndInDoubt();
    }

    Uuid topicId() {
        return partition.id().topicId();
    }

    TopicPartition name() {
        return partition.id().topicPartition();
    }

    Uuid sourceTopicId() {
        return sourceTopicId;
    }

    /// Any thread.
    TaskStatus status() {
        return status;
    }

    @Nullable
    SourceLeader leader() {
        return leader;
    }

    SourceLeader requireLeader() {
        return requireNonNull(leader);
    }

    long ticket() {
        return ticket;
    }

    boolean holds(long earlierTicket) {
        return ticket == earlierTicket;
    }

    /// The offset to fetch now, or -1.
    long fetchOffset() {
        return fetchOffset;
    }

    /// When a partition that has no fetch offset is likely to have one.
    long readyInMs(long nowMs) {
        return isRunning() ? readyAtMs - nowMs : Long.MAX_VALUE;
    }

    boolean isRunning() {
        return active && !failed;
    }

    // ---- Metadata ----

    /// Whether the topic's state allows copying. An inactive task only reports its progress.
    void setActive(boolean mirroring) {
        if (active == mirroring) return;
        active = mirroring;
        if (mirroring) {
            restart();
        } else {
            cancel();
            firstCopy.end();
            partition.lane().execute(status::onStopped);
        }
    }

    /// See [PartitionMirror#onBegunEmpty].
    void onBegunEmpty() {
        hasBegunEmpty = true;
    }

    /// Begins anew at the end of the log, and forgets any failure.
    void restart() {
        if (!active) return;
        status.countBytes();
        failed = false;
        lastIdle = null;
        mirror = new PartitionMirror(partition, leaderEpoch, sourceTopicId, retention::onSourceStart);
        if (hasBegunEmpty) mirror.onBegunEmpty();
        status.onStarted(mirror);
        partition.lane().execute(status::onRunning);
        tell(PartitionMirror::next);
    }

    /// The partition's leader at the source has changed, or is unknown.
    void onLeader(@Nullable SourceLeader changed) {
        leader = changed;
        lastIdle = null;
        failureCount = 0;
        if (isRunning()) tell(PartitionMirror::onInterrupted);
    }

    void onRecreated(Uuid currentTopicId) {
        status.onProblem("the topic was deleted and recreated at the source");
        if (isRunning()) tell(each -> each.onTopicId(currentTopicId));
    }

    // ---- Responses ----

    /// `fetched` stays valid while `lease` is held.
    void onFetched(SourceFetch fetched, long sourceStableOffset, long sentMs, FetchBudget.Lease lease) {
        failureCount = 0;
        status.onSourceEnd(fetched.highWatermark(), sentMs);
        if (isUnchanged(fetched, sentMs)) return;
        if (!listener.mayCopy(this, fetched, sourceStableOffset)) {
            later(REFETCH_MS, PartitionMirror::next);
            return;
        }
        lease.retain();
        tell(each -> {
            long endOffset = Math.max(partition.view().log().endOffset(), fetched.fetchOffset());
            MirrorStep step = each.onFetched(fetched);
            status.onCopied(partition.view().log().endOffset() - endOffset);
            lease.release();
            return step;
        });
    }

    /// Whether the mirror was told recently that it has everything. Thousands of idle partitions then cost little.
    private boolean isUnchanged(SourceFetch fetched, long nowMs) {
        Idle before = lastIdle;
        boolean idle = fetched.records().sizeInBytes() == 0 && fetched.fetchOffset() == fetched.highWatermark();
        if (idle
                && before != null
                && before.endOffset() == fetched.fetchOffset()
                && before.startOffset() == fetched.logStartOffset()
                && nowMs - before.timeMs() < IDLE_DELIVERY_MS) return true;
        lastIdle = idle ? new Idle(fetched.logStartOffset(), fetched.fetchOffset(), nowMs) : null;
        return false;
    }

    void onOutOfRange() {
        lastIdle = null;
        tell(PartitionMirror::onOutOfRange);
    }

    void onOffsets(long logStartOffset, long highWatermark, long sentMs) {
        status.onSourceEnd(highWatermark, sentMs);
        tell(each -> each.onOffsets(logStartOffset, highWatermark));
    }

    /// The result of a lookup that the mirror did not ask for. While it runs, only a fetch shows that all is well.
    void onProbed(OffsetLookups.Result end) {
        if (!end.isFound()) status.onProblem(end.problem());
        else if (isRunning()) status.onProbedEnd(end.offset(), end.sentMs());
        else status.onSourceEnd(end.offset(), end.sentMs());
    }

    /// A request has failed.
    void retry(String cause) {
        if (view().log().endOffset() > 0) firstCopy.end();
        status.onProblem(cause);
        later(FetcherEvents.BACKOFF.afterFailures(failureCount++), PartitionMirror::onInterrupted);
    }

    // ---- Steps ----

    private void cancel() {
        ticket++;
        fetchOffset = -1;
    }

    private void later(long delayMs, Function<PartitionMirror, MirrorStep> event) {
        cancel();
        lastIdle = null;
        long mine = ticket;
        readyAtMs = FetcherEvents.nowMs() + delayMs;
        events.after(delayMs, () -> {
            if (holds(mine)) tell(event);
        });
    }

    private void tell(Function<PartitionMirror, MirrorStep> event) {
        cancel();
        long mine = ticket;
        PartitionMirror current = mirror;
        partition.lane().execute(() -> {
            MirrorStep step = event.apply(current);
            events.execute(() -> {
                if (holds(mine)) onStep(step);
            });
        });
    }

    private void onStep(MirrorStep step) {
        status.onWaiting(step instanceof MirrorStep.Wait);
        switch (step) {
            case MirrorStep.Fetch(long offset) -> fetchOffset = offset;
            case MirrorStep.ListOffsets() -> {
                // Without a leader, the step is repeated when there is one.
                if (leader != null) listener.onNeedsOffsets(this, leader);
            }
            case MirrorStep.Wait(long delayMs) -> later(delayMs, PartitionMirror::next);
            case MirrorStep.Ended() -> later(ENDED_RETRY_MS, PartitionMirror::onInterrupted);
            case MirrorStep.Stopped(MirrorFailure failure) -> fail(failure);
        }
    }

    void fail(MirrorFailure failure) {
        cancel();
        failed = true;
        status.onFailed(failure.message());
        listener.onFailed(this, failure);
    }
}
