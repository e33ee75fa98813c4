package io.chronik.replication;

import io.chronik.base.Invariant;
import io.chronik.base.Lane;
import io.chronik.log.PartitionLog;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.cleaner.Uploaded;
import io.chronik.log.read.LogView;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.log.sync.SyncTask;
import io.chronik.replication.fetch.DeadEnd;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/// The state that a replica has in every role: its log, its assignment, its high watermark and its listeners. The
/// [Partition] owns it and shares it with its current [ReplicaRole] and its [parts][ReplicaPart]. Used on the
/// partition's lane, except for [#view()] and [#subscribers()].
///
/// They move the high watermark and the log start, and truncate, only through this class, which checks each such step.
final class ReplicaState {
    final Partition partition;
    final TopicIdPartition id;
    final int self;
    final Lane lane;
    final WallClock wallClock;
    final PartitionLog log;
    final PartitionPeers peers;
    private final DiskSyncer syncer;
    private final DiskSyncer.Client syncClient = new SyncClient();
    private final Set<HighWatermarkListener> listeners = new CopyOnWriteArraySet<>();
    private final Set<Runnable> subscribers = new CopyOnWriteArraySet<>();
    private final Set<LogEndListener> endListeners = new CopyOnWriteArraySet<>();
    private Assignment assignment = Assignment.NONE;
    private ReplicaRole role = new ReplicaRole.Idle();
    private RemotePart remote = RemotePart.NONE;
    private long highWatermark;

    /// A start offset from the metadata that a full disk has kept the log from storing; otherwise 0. Clients do not
    /// see the records below it.
    private long unstoredStartOffset;

    /// The leader epoch in which the high watermark last advanced.
    private int highWatermarkEpoch;

    private Runnable forgetCheckpoint = () -> {};
    private Runnable observer = () -> {};
    private boolean checkpointTooHigh;
    private long lastFetchId;
    private long nextExpiryMs = Long.MAX_VALUE;
    private volatile @Nullable DeadEnd deadEnd;
    private volatile PartitionView view;

    ReplicaState(
            Partition partition,
            TopicIdPartition id,
            int self,
            Lane lane,
            WallClock wallClock,
            PartitionLog log,
            DiskSyncer syncer,
            PartitionPeers peers,
            long highWatermark) {
        this.partition = partition;
        this.id = id;
        this.self = self;
        this.lane = lane;
        this.wallClock = wallClock;
        this.log = log;
        this.syncer = syncer;
        this.peers = peers;
        this.highWatermark = highWatermark;
        this.highWatermarkEpoch = log.view().epochAt(highWatermark - 1).orElse(-1);
        updateUploaded();
        this.view = state();
    }

    Assignment assignment() {
        return assignment;
    }

    void assign(Assignment next) {
        Invariant.check(
                next.leaderEpoch() >= assignment.leaderEpoch(),
                "the leader epoch would fall from %d to %d",
                assignment.leaderEpoch(),
                next.leaderEpoch());
        assignment = next;
        updateUploaded();
    }

    RemotePart remote() {
        return remote;
    }

    void setRemote(RemotePart next) {
        remote = next;
        updateUploaded();
    }

    /// A mirror's start offset follows its source's, so it is not tiered until it is promoted.
    private boolean isTiered() {
        return remote.isServed() || (log.tiering().isEnabled() && !assignment.isMirror());
    }

    /// Call it when the topic's configs have changed.
    void updateUploaded() {
        if (remote.isServed()) log.tiering().setUploaded(new Uploaded(remote.endOffset(), remote.newestMs()));
        else log.tiering().setUploaded(isTiered() ? Uploaded.NOT_YET : null);
    }

    /// Lets the local log follow the start offset in the metadata, as far as it is committed here.
    void adoptRemoteStart() {
        adoptStartOf(remote);
    }

    /// Like [#adoptRemoteStart], for the copy that is about to replace a served one. The end of tiering can delete
    /// uploaded records.
    void adoptStartOf(RemotePart next) {
        if (remote.isServed()) {
            long startOffset = Math.max(remote.startOffset(), Math.min(next.startOffset(), remote.endOffset()));
            unstoredStartOffset = Math.min(startOffset, highWatermark);
        }
        if (unstoredStartOffset > 0) deleteBelow(Math.min(unstoredStartOffset, highWatermark));
        unstoredStartOffset = 0;
    }

    /// Whether it may have records that an unclean election has lost, and no leader has checked its position since. The
    /// object store may then have other records at the same offsets.
    boolean awaitsHistoryCheck() {
        return assignment.uncleanEpoch() > highWatermarkEpoch
                && !assignment.isr().contains(self)
                && !(role instanceof Following following && following.hasLeaderStart());
    }

    /// How far the local log may be deleted. The producers of unseen batches can still retry them as long as the
    /// object store serves them, so those are repaired first.
    long deletableEndOffset() {
        if (!remote.isServed()) return highWatermark;
        return log.view()
                .awaitedUnseen()
                .map(range -> Math.min(highWatermark, Math.max(remote.startOffset(), range.fromOffset())))
                .orElse(highWatermark);
    }

    /// How far this node's retention may go. Only the leader decides alone: a follower that is in sync must have
    /// all that the leader serves, whatever its own settings say.
    long expirableEndOffset() {
        if (role instanceof Leading || assignment.replicas().size() == 1) return highWatermark;
        // The copy of an untiered topic is served only until the replicas have its records.
        boolean staysServed = remote.isServed() && log.tiering().isEnabled();
        long offset = Math.max(log.start().offset(), staysServed ? remote.endOffset() : 0);
        if (role instanceof Following following) offset = Math.max(offset, following.leaderStartOffset());
        return Math.min(highWatermark, offset);
    }

    ReplicaRole role() {
        return role;
    }

    void become(ReplicaRole next) {
        role = next;
        deadEnd = null;
    }

    /// Null unless this replica leads in `leaderEpoch`.
    @Nullable
    Leading leadingIn(int leaderEpoch) {
        return role instanceof Leading leading && assignment.leaderEpoch() == leaderEpoch ? leading : null;
    }

    /// Whether this replica was elected in `leaderEpoch`, and has not begun to lead.
    boolean waitsToLead(int leaderEpoch) {
        return role instanceof ReplicaRole.Idle
                && assignment.leader() == self
                && assignment.leaderEpoch() == leaderEpoch;
    }

    boolean isClosed() {
        return role instanceof ReplicaRole.Closed;
    }

    /// Unique across roles, because a result can arrive after a later role has sent a fetch of its own.
    long nextFetchId() {
        return ++lastFetchId;
    }

    /// Schedules the leader's check for expired appends no later than `dueMs` on the lane's clock.
    void expireAt(long dueMs) {
        if (dueMs >= nextExpiryMs) return;
        nextExpiryMs = dueMs;
        lane.after(Math.max(0, dueMs - lane.nowMs()), () -> {
            nextExpiryMs = Long.MAX_VALUE;
            if (role instanceof Leading leading) leading.expire();
        });
    }

    // ---- Durability ----

    /// Requests a sync if part of the log is not durable. Returns false if all of it is.
    boolean syncIfNeeded() {
        LogView now = log.view();
        if (now.durableEndOffset() >= now.endOffset()) return false;
        requestSync();
        return true;
    }

    void requestSync() {
        syncer.requestSync(syncClient);
    }

    /// Called on a syncer thread.
    private final class SyncClient implements DiskSyncer.Client {
        @Override
        public SyncTask syncTask() {
            return log.syncTask();
        }

        @Override
        public void onSynced(SyncTask task) {
            lane.execute(() -> ReplicaState.this.onSynced(task));
        }
    }

    @SuppressWarnings("ReferenceEquality") // A log publishes a new view for each change.
    private void onSynced(SyncTask task) {
        if (isClosed()) return;
        log.onSynced(task);
        if (role instanceof Leading leading) leading.advanceSelf();
        if (view.log() != log.view()) publish(); // Unless the high watermark has moved, which publishes.
        if (role instanceof Following following) following.onSynced();
    }

    // ---- High watermark ----

    long highWatermark() {
        return highWatermark;
    }

    int highWatermarkEpoch() {
        return highWatermarkEpoch;
    }

    /// Advances the high watermark and publishes it, without notifying listeners.
    void commit(long endOffset) {
        long durableEnd = log.view().durableEndOffset();
        Invariant.check(
                endOffset >= highWatermark, "the high watermark would fall from %d to %d", highWatermark, endOffset);
        Invariant.check(
                endOffset <= durableEnd, "the high watermark %d would pass the durable end %d", endOffset, durableEnd);
        highWatermark = endOffset;
        highWatermarkEpoch = assignment.leaderEpoch();
        publish();
    }

    void onUncommit(Runnable forget) {
        forgetCheckpoint = forget;
    }

    /// Truncates the log, and returns its new end offset. That can be lower still, at the start of a batch or a gap.
    long truncateTo(long endOffset) {
        Invariant.check(
                endOffset >= highWatermark || assignment.uncleanEpoch() > highWatermarkEpoch,
                "the log would be truncated to %d, below the high watermark %d, without an unclean election",
                endOffset,
                highWatermark);
        uncommit(endOffset);
        log.truncateTo(endOffset);
        long newEndOffset = log.view().endOffset();
        uncommit(newEndOffset);
        return newEndOffset;
    }

    /// Empties the log and starts it at the end of the served copy, which outweighs what was committed here.
    void restartAfterCopy() {
        log.keepAside(log.start().offset(), remote.endOffset(), wallClock.nowMs());
        if (highWatermark > remote.endOffset()) peers.onCommittedLost(id, remote.endOffset(), highWatermark);
        uncommit(remote.endOffset());
        restartAt(remote.endOffset());
    }

    /// Lowers the high watermark to at most `endOffset`. Call it before the truncation: after a crash, a
    /// checkpoint above the log's end would pass for a loss, and one below it would commit other records.
    private void uncommit(long endOffset) {
        if (endOffset < highWatermark) {
            highWatermark = endOffset;
            checkpointTooHigh = true;
            publish();
        }
        if (checkpointTooHigh) forgetCheckpoint.run();
        checkpointTooHigh = false;
    }

    /// Advances the log start offset to `offset`, and confirms it.
    void deleteBelow(long offset) {
        Invariant.check(
                offset <= Math.max(highWatermark, log.start().offset()),
                "the log start %d would pass the high watermark %d",
                offset,
                highWatermark);
        // An empty log ends below its high watermark if it has failed to write the batch that contains that offset.
        log.advanceStartOffset(Math.min(offset, log.view().endOffset()));
    }

    /// Everything below `offset`, which is in the log, was committed and has been deleted.
    void startAt(long offset) {
        log.advanceStartOffset(offset);
        highWatermark = Math.max(highWatermark, offset);
    }

    /// Empties the log and starts it at `offset`. Everything below was committed and has been deleted.
    void restartAt(long offset) {
        restartAt(LogStart.confirmed(offset));
    }

    void restartAt(LogStart start) {
        Invariant.check(
                start.offset() >= Math.min(highWatermark, log.view().endOffset()),
                "the log would restart at %d, below the high watermark %d",
                start.offset(),
                highWatermark);
        log.restartAt(start);
        highWatermark = Math.max(highWatermark, start.offset());
    }

    void onDeadEnd(DeadEnd why) {
        deadEnd = why;
    }

    /// Withdraws the dead end, if it is `why`.
    void leaveDeadEnd(DeadEnd why) {
        if (deadEnd == why) deadEnd = null;
    }

    /// Any thread.
    Optional<DeadEnd> deadEnd() {
        return Optional.ofNullable(deadEnd);
    }

    // ---- Publishing ----

    PartitionView view() {
        return view;
    }

    void publish() {
        PartitionView before = view;
        PartitionView now = state();
        view = now;
        notifyObserver();
        // Retention and truncation move no high watermark, but can put a reader's position out of range.
        boolean shrunk = now.log().startOffset() > before.log().startOffset()
                || now.startOffset() > before.startOffset()
                || now.log().endOffset() < before.log().endOffset();
        if (shrunk || differsForConsumers(before, now)) subscribers.forEach(Runnable::run);
        if (shrunk && !listeners.isEmpty()) lane.execute(this::notifyListeners);
    }

    private static boolean differsForConsumers(PartitionView before, PartitionView now) {
        return now.highWatermark() != before.highWatermark()
                || now.lastStableOffset() != before.lastStableOffset()
                || now.role() != before.role()
                || now.remote().version() != before.remote().version()
                || !now.assignment().equals(before.assignment());
    }

    void observeWith(Runnable changed) {
        observer = changed;
    }

    void notifyObserver() {
        observer.run();
    }

    Set<Runnable> subscribers() {
        return subscribers;
    }

    private PartitionView state() {
        PartitionView.Role seen = switch (role) {
            case ReplicaRole.Idle idle -> PartitionView.Role.IDLE;
            case ReplicaRole.Closed closed -> PartitionView.Role.IDLE;
            case Leading leading -> PartitionView.Role.LEADING;
            case Following following -> PartitionView.Role.FOLLOWING;
        };
        boolean servesLatest = role instanceof Leading leading
                && leading.servesLatest()
                && !leading.mirror().awaitsFirstStart()
                && log.view().awaitedUnseen().isEmpty();
        return new PartitionView(
                assignment,
                seen,
                highWatermark,
                log.lastStableOffset(highWatermark),
                servesLatest,
                remote.isServed() || unstoredStartOffset == 0
                        ? log.view()
                        : log.view().from(Math.min(unstoredStartOffset, highWatermark)),
                remote,
                isTiered(),
                log.start(),
                role instanceof Following following ? following.dispute() : Optional.empty(),
                role instanceof Leading leading ? leading.uncleanStart() : Optional.empty());
    }

    Set<HighWatermarkListener> listeners() {
        return listeners;
    }

    void notifyListeners() {
        for (HighWatermarkListener listener : listeners) listener.onChange(view);
    }

    Set<LogEndListener> endListeners() {
        return endListeners;
    }

    void notifyEndListeners() {
        for (LogEndListener listener : endListeners) listener.onLogEnd(view);
    }
}
