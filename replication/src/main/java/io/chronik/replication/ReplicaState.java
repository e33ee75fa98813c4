package io.chronik.replication;

import io.chronik.base.Lane;
import io.chronik.log.PartitionLog;
import io.chronik.log.read.LogView;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.log.sync.SyncTask;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;

/// What a replica has in every role: its log, what the metadata says of it, how far it knows its records to be
/// committed, and who hears of that. The [Partition] owns it, and lends it to the [ReplicaRole] that it has now. On the
/// partition's lane, but for [#view()].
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
    private final Set<HighWatermarkListener> listeners = new LinkedHashSet<>();
    private final Set<LogEndListener> endListeners = new LinkedHashSet<>();
    private Assignment assignment = Assignment.NONE;
    private ReplicaRole role = new ReplicaRole.Idle();
    private long highWatermark;

    /// The leader epoch in which the high watermark was last learnt.
    private int highWatermarkEpoch;

    private long lastFetchId;
    private long nextExpiryMs = Long.MAX_VALUE;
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
        this.view = state();
    }

    Assignment assignment() {
        return assignment;
    }

    void assign(Assignment next) {
        assignment = next;
    }

    ReplicaRole role() {
        return role;
    }

    void become(ReplicaRole next) {
        role = next;
    }

    boolean isClosed() {
        return role instanceof ReplicaRole.Closed;
    }

    /// No other question of this replica has this id: an answer may come when another role has asked since.
    long nextFetchId() {
        return ++lastFetchId;
    }

    /// Has the leader look in `delayMs`, or earlier, whose time to wait is over.
    void expireIn(int delayMs) {
        long dueMs = lane.nowMs() + delayMs;
        if (dueMs >= nextExpiryMs) return;
        nextExpiryMs = dueMs;
        lane.after(delayMs, () -> {
            nextExpiryMs = Long.MAX_VALUE;
            if (role instanceof Leading leading) leading.expire();
        });
    }

    // ---- Durable ----

    /// Asks for a sync of what is not durable. False when there is nothing.
    boolean syncTheRest() {
        LogView now = log.view();
        if (now.durableEndOffset() >= now.endOffset()) return false;
        requestSync();
        return true;
    }

    void requestSync() {
        syncer.requestSync(syncClient);
    }

    /// On a syncer thread: what a round has to make durable.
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

    private void onSynced(SyncTask task) {
        if (isClosed()) return;
        log.onSynced(task);
        if (role instanceof Leading leading) leading.advanceSelf();
        publish();
        if (role instanceof Following following) following.onSynced();
    }

    // ---- Committed ----

    long highWatermark() {
        return highWatermark;
    }

    int highWatermarkEpoch() {
        return highWatermarkEpoch;
    }

    /// Everything below `endOffset` is committed, as this leader epoch has shown. Published; nobody is told yet.
    void commit(long endOffset) {
        highWatermark = endOffset;
        highWatermarkEpoch = assignment.leaderEpoch();
        publish();
    }

    /// What was committed from `endOffset` on is not here any more.
    void uncommit(long endOffset) {
        highWatermark = Math.min(highWatermark, endOffset);
    }

    /// Drops all that the log has: it begins at `offset`, and what was below is committed and gone.
    void restartAt(long offset) {
        log.restartAt(offset);
        highWatermark = Math.max(highWatermark, offset);
    }

    // ---- Seen by others ----

    PartitionView view() {
        return view;
    }

    void publish() {
        view = state();
    }

    private PartitionView state() {
        PartitionView.Role seen = switch (role) {
            case ReplicaRole.Idle idle -> PartitionView.Role.IDLE;
            case ReplicaRole.Closed closed -> PartitionView.Role.IDLE;
            case Leading leading -> PartitionView.Role.LEADING;
            case Following following -> PartitionView.Role.FOLLOWING;
        };
        boolean servesLatest = role instanceof Leading leading && leading.servesLatest();
        return new PartitionView(
                assignment, seen, highWatermark, log.lastStableOffset(highWatermark), servesLatest, log.view());
    }

    Set<HighWatermarkListener> listeners() {
        return listeners;
    }

    void tellListeners() {
        if (listeners.isEmpty()) return;
        for (HighWatermarkListener listener : List.copyOf(listeners)) listener.onChange(view);
    }

    Set<LogEndListener> endListeners() {
        return endListeners;
    }

    void tellEndListeners() {
        if (endListeners.isEmpty()) return;
        for (LogEndListener listener : List.copyOf(endListeners)) listener.onLogEnd(view);
    }
}
