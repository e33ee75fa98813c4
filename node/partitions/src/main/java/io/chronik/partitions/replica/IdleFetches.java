package io.chronik.partitions.replica;

import io.chronik.base.Cap;
import io.chronik.base.Lane;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Keeps the follower of a [ReplicaSession] caught up in the partitions that have no new records. Their positions are
/// reported again now and then. In a large session, a fetch that waits at the log end goes *idle* instead: it costs
/// nothing until its partition changes, or the follower falls silent. Owned by the session's lane.
final class IdleFetches {
    /// So few reports cost less than the timer that watches for silence.
    private static final Cap REPORTED = Cap.of("replication.reported-fetches", 64, 0);

    /// Twice as long as a request waits, and half of `replica.lag.time.max.ms`.
    private static final int SILENT_REFRESHES = 4;

    private final Lane lane;
    private final long refreshMs;
    private final Map<ReplicaKey, WatchedPartition> watched;
    private final Map<ReplicaKey, WatchedPartition> awake = new HashMap<>();
    private final Inbox<WatchedPartition> woken;
    private final CoalescedTask silence;
    private long refreshedMs;
    private long requestedMs;

    /// The replicas' clock, which overload slows down. Null until a fetch has gone idle.
    private @Nullable Lane replicaClock;

    private volatile long heardMs;

    /// `watched` is a live view of the session's partitions.
    IdleFetches(Lane lane, long refreshMs, Map<ReplicaKey, WatchedPartition> watched) {
        this.lane = lane;
        this.refreshMs = refreshMs;
        this.watched = watched;
        this.woken = new Inbox<>(lane, this::add, () -> {});
        this.silence = new CoalescedTask(lane, this::checkSilence);
        this.refreshedMs = lane.nowMs();
    }

    void add(WatchedPartition entry) {
        if (entry.equals(watched.get(entry.key()))) awake.put(entry.key(), entry);
    }

    void remove(ReplicaKey key) {
        awake.remove(key);
    }

    /// The fetch is not idle any more. Returns the time of the last request on the replicas' clock. Any thread.
    long onWoken(WatchedPartition entry) {
        woken.add(entry);
        return heardMs;
    }

    void onRequest() {
        requestedMs = lane.nowMs();
        if (replicaClock != null) heardMs = replicaClock.nowMs();
        if (requestedMs - refreshedMs < refreshMs) return;
        refreshedMs = requestedMs;
        boolean isLarge = REPORTED.isReachedBy(watched.size());
        for (Iterator<WatchedPartition> each = awake.values().iterator(); each.hasNext(); ) {
            WatchedPartition entry = each.next();
            PartitionFetch fetch = entry.current;
            if (fetch == null) continue;
            if (isLarge && fetch.refreshed && fetch.mayIdle(entry.partition().view())) {
                each.remove();
                idle(entry);
            } else entry.partition().lane().execute(entry::refresh);
            fetch.refreshed = true;
        }
    }

    private void idle(WatchedPartition entry) {
        if (replicaClock == null) {
            replicaClock = entry.partition().lane();
            heardMs = replicaClock.nowMs();
        }
        entry.partition().lane().execute(entry::idle);
        silence.runAfter(SILENT_REFRESHES * refreshMs);
    }

    private void checkSilence() {
        long leftMs = requestedMs + SILENT_REFRESHES * refreshMs - lane.nowMs();
        if (leftMs > 0) silence.runAfter(leftMs);
        else watched.values().forEach(entry -> entry.partition().lane().execute(entry::wake));
    }
}
