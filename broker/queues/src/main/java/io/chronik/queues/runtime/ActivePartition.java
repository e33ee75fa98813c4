package io.chronik.queues.runtime;

import io.chronik.admin.share.QueueStatus.Stall;
import io.chronik.base.MemoryPool;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.net.response.SliceRecords;
import io.chronik.queues.deadletter.Outbox;
import io.chronik.queues.partition.AcknowledgeResult;
import io.chronik.queues.partition.Acknowledgement;
import io.chronik.queues.partition.DeadLetterRange;
import io.chronik.queues.partition.SharePartition;
import io.chronik.queues.partition.SharePartitionStatus;
import io.chronik.queues.partition.stored.StoredState;
import io.chronik.queues.redrive.RedriveQueue;
import io.chronik.queues.state.StateStore;
import io.chronik.replication.PartitionView;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/// A share partition whose state is loaded. It passes each event to the state machine, and then does what the machine
/// asks for: it writes state, hands over dead letters and sets a timer. It runs on the share partition's lane.
final class ActivePartition {
    private static final Stall QUOTA = new Stall(
            "quota", "its consumers have used up their quota; raise their consumer_byte_rate or request_percentage");

    private final Leadership leadership;
    private final SharePartitionLeader owner;
    private final SharePartition partition;
    private final StateWriter writer;
    private final RecordFeed feed;
    private final RedriveQueue redriven;
    private final Alarm alarm;
    private final boolean hadStartOffset;

    private QueueConfig config;
    private PartitionView view;
    private long nowMs;
    private @Nullable Outbox outbox;
    private long countedBytes;

    /// A time on the lane's clock, for the member that has fetched last.
    private long throttledUntilMs = Long.MIN_VALUE;

    ActivePartition(Leadership leadership, StateStore.Read read, long initialOffset, SharePartitionLeader owner) {
        this.leadership = leadership;
        this.owner = owner;
        this.config = leadership.config().get();
        this.view = leadership.replica().view();
        this.nowMs = leadership.wallClockMs();
        long jitterSeed = 31L * leadership.groupId().hashCode()
                + leadership.replica().id().partition();
        this.partition = SharePartition.load(read.state(), initialOffset, config.settings(), jitterSeed, nowMs);
        this.redriven = leadership
                .context()
                .redrives()
                .open(new RedriveQueue.Target(
                        leadership.groupId(),
                        leadership.replica().id(),
                        leadership.leaderEpoch(),
                        partition,
                        leadership.lane(),
                        owner::onChange,
                        owner::hasWaitingFetch,
                        () -> owner.close(SharePartitionLeader.NOT_LEADER)));
        this.writer = new StateWriter(leadership, read.stateEpoch(), partition, redriven, owner);
        this.feed = new RecordFeed(leadership, partition, owner::onChange);
        this.alarm = new Alarm(leadership.lane(), owner::onChange);
        this.hadStartOffset = read.state().startOffset() != StoredState.NO_START_OFFSET;
    }

    /// Brings the state machine up to date with the log, the settings and the time. Every event begins with this.
    void catchUp(PartitionView current) {
        if (current.log().cleanEndOffset() > view.log().cleanEndOffset()
                && config.settings().keyOrder()) {
            feed.clear();
            partition.onCompacted(current.log().cleanEndOffset());
        }
        view = current;
        nowMs = leadership.wallClockMs();
        QueueConfig latest = leadership.config().get();
        if (!latest.equals(config)) configure(latest);
        partition.setMemoryAvailable(leadership.context().memory().fits(1));
        boolean isStoreFailing = feed.isStoreFailing(view) || (outbox != null && outbox.waitsForStore());
        partition.setReadableOffset(isStoreFailing ? view.log().startOffset() : 0, nowMs);
        redriven.catchUp();
        partition.onLogStart(view.startOffset(), nowMs);
        partition.advance(nowMs);
    }

    private void configure(QueueConfig latest) {
        config = latest;
        feed.clear();
        if (!config.settings().deadLetters()) closeOutbox();
        partition.configure(config.settings(), nowMs);
    }

    /// Whether the next leader would start where this one has.
    boolean hasDurableStart() {
        return hadStartOffset || writer.hasWritten();
    }

    /// Whether it is worth waking a fetch now. An acquisition that was cut short causes an event of its own.
    boolean mayDeliver() {
        return redriven.isReady() || (!feed.isBusy() && canAcquire());
    }

    private boolean canAcquire() {
        return partition.canAcquire(config.endOffset(view), nowMs);
    }

    int availableBytes(Claim claim, int minBytes) {
        if (redriven.isReady()) return minBytes;
        return canAcquire() ? feed.availableBytes(claim, minBytes, view, config, nowMs) : 0;
    }

    boolean hasRedriven() {
        return redriven.isActive();
    }

    RedriveQueue.Readiness redrivenReadiness() {
        return redriven.readiness();
    }

    void onFetch(long throttleMs) {
        writer.confirm();
        throttledUntilMs = throttleMs == 0 ? Long.MIN_VALUE : leadership.lane().nowMs() + throttleMs;
    }

    Delivery acquire(Claim claim) {
        RedriveQueue.Delivery returned =
                redriven.acquire(claim.memberId(), claim.maxRecords(), claim.maxBytes(), claim.atLeastOneBatch());
        if (returned == null) return canAcquire() ? feed.acquire(claim, view, config, nowMs) : Delivery.NOTHING;
        var slice = new CountedSlice(
                returned.records().buffer(),
                returned.acquired().getFirst().firstOffset(),
                leadership.context().reads());
        return new Delivery.Acquired(new SliceRecords(slice), returned.acquired());
    }

    /// Calls `onDone` when the acknowledgements are durable or have failed, which can be before this returns.
    void acknowledge(String memberId, List<Acknowledgement> batches, Consumer<ApiError> onDone) {
        switch (partition.acknowledge(memberId, batches, nowMs)) {
            case AcknowledgeResult.Rejected(Errors error, String message) ->
                onDone.accept(new ApiError(error, message));
            case AcknowledgeResult.Applied change -> {
                if (change.ticket() == 0) onDone.accept(ApiError.NONE);
                else writer.await(change, onDone);
            }
        }
    }

    void release(String memberId, boolean usesAttempt) {
        partition.releaseMember(memberId, usesAttempt, nowMs);
    }

    void extendLocks(String memberId, long waitedMs) {
        partition.extendLocks(memberId, waitedMs, leadership.wallClockMs());
    }

    void readInBackground() {
        feed.readInBackground(view, config, nowMs);
    }

    /// Does what the state machine asks for. Every event ends with this.
    void settle() {
        writer.flush();
        for (DeadLetterRange range : partition.takeDeadLetters()) {
            if (range.firstOffset() < 0) redriven.copy(range);
            else outbox().add(range);
        }
        long sleepMs = partition.sleep(nowMs);
        if (sleepMs != Long.MAX_VALUE) alarm.ringWithin(sleepMs);
        count(partition.heapBytes());
    }

    private Outbox outbox() {
        if (outbox == null) {
            LeaderEpochHistory epochs = view.log().epochs();
            outbox = leadership
                    .context()
                    .deadLetters()
                    .open(
                            leadership.groupId(),
                            leadership.replica().id(),
                            offset -> epochs.epochAt(offset).orElse(leadership.leaderEpoch()),
                            leadership.lane(),
                            this::onCopied);
        }
        return outbox;
    }

    private void onCopied(long firstOffset, long lastOffset) {
        partition.onDeadLettered(firstOffset, lastOffset, leadership.wallClockMs());
        owner.onChange();
    }

    private void closeOutbox() {
        if (outbox != null) outbox.close();
        outbox = null;
    }

    private void count(long bytes) {
        MemoryPool memory = leadership.context().memory();
        memory.add(bytes - countedBytes);
        countedBytes = bytes;
    }

    /// Looks for delayed records, although no consumer may be fetching.
    void scan() {
        feed.wantScan();
        readInBackground();
    }

    PartitionStatus status() {
        long endOffset = config.endOffset(view);
        SharePartitionStatus queue = partition.status(endOffset, nowMs);
        boolean isThrottled =
                leadership.lane().nowMs() < throttledUntilMs && queue.records().waiting() + redriven.waiting() > 0;
        Optional<Stall> obstacle = writer.failure()
                .map(reason -> new Stall("state_writes", reason))
                .or(() -> feed.failure().map(reason -> new Stall("log_reads", reason)))
                .or(() -> Optional.ofNullable(outbox)
                        .flatMap(Outbox::stall)
                        .or(redriven::stall)
                        .map(reason -> new Stall("dead_letters", reason)))
                .or(() -> redriven.obstacle().map(reason -> new Stall("redrive", reason)))
                .or(() -> Optional.of(QUOTA).filter(_ -> isThrottled));
        return new PartitionStatus(
                leadership.groupId(),
                leadership.replica().id(),
                endOffset,
                config,
                queue,
                redriven.waiting(),
                redriven.isCounting(),
                obstacle);
    }

    /// Whether unloading would interrupt nothing.
    boolean isAtRest() {
        var records = partition.status(config.endOffset(view), nowMs).records();
        return partition.isDurable() && records.inFlight() == 0 && records.deadLettering() == 0;
    }

    void dropOldReads() {
        feed.dropOldReads();
        redriven.dropOldReads();
    }

    /// Nothing more is written. Acquisitions are not stored, so the records that members hold use up no attempt.
    void close(ApiError reason) {
        writer.close(reason);
        alarm.cancel();
        feed.clear();
        redriven.close();
        closeOutbox();
        count(0);
    }
}
