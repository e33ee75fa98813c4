package io.chronik.replication;

import io.chronik.log.LogCompaction;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.cleaner.PurgeLimit;
import io.chronik.log.cleaner.SettledOffset;
import io.chronik.log.read.LogView;
import java.util.Optional;
import java.util.function.LongSupplier;

/// The compactions of one replica, and its part in the agreement on when tombstones and transaction markers go
/// (`docs/design/log.md`). Each follower reports how far it is compacted in a fetch, and the leader responds with the
/// lowest offset of all. Used on the partition's lane, except where noted.
public final class ReplicaCompaction {
    /// A follower reports at most this often within `delete.retention.ms`.
    private static final int REPORTS_PER_RETENTION = 16;

    /// Bounds the delay after an event that publishes no view, such as a follower's report.
    private static final long MAX_IDLE_MS = 3_600_000;

    private final ReplicaState replica;
    private final LongSupplier clockMs;
    private final SettledOffset settled = new SettledOffset();
    /// A follower has fetched whatever it could purge, so it needs no agreement for what is overdue.
    private volatile PurgeLimit forFollowers = new PurgeLimit(0, Long.MAX_VALUE, 0);

    ReplicaCompaction(ReplicaState replica) {
        this.replica = replica;
        this.clockMs = replica.lane::nowMs;
    }

    /// See [LogCompaction#isEnabled]. Any thread.
    public boolean isEnabled() {
        return replica.log.compaction().isEnabled();
    }

    /// What the leader responds to a report. Any thread.
    public PurgeLimit limitForFollowers() {
        return forFollowers;
    }

    /// See [LogCompaction#dueEndOffset]. Call it regularly, because it also keeps the agreement going.
    public long dueEndOffset() {
        long endOffset = 0;
        if (mayCompact()) {
            long nowMs = replica.wallClock.retentionNowMs();
            updateLimit(nowMs);
            endOffset = replica.log.compaction().dueEndOffset(replica.highWatermark(), nowMs);
        }
        if (endOffset == 0) replica.log.compaction().release();
        return endOffset;
    }

    /// Call it after [#dueEndOffset], which needs no further call before this time of the retention clock, unless the
    /// replica publishes a view.
    public long idleUntilMs() {
        if (!mayCompact()) return 0;
        LogCompaction compaction = replica.log.compaction();
        boolean hasReports = replica.assignment().replicas().size() != 1
                && replica.log.view().sizeBytes() > 0;
        long pauseMs = hasReports ? compaction.deleteRetentionMs() / REPORTS_PER_RETENTION : MAX_IDLE_MS;
        long nowMs = replica.wallClock.retentionNowMs();
        return nowMs + compaction.idleMs(Math.min(pauseMs, MAX_IDLE_MS), nowMs);
    }

    /// Prepares a compaction if one is due. It leaves the records from `keptOffset` on alone. The caller runs it on a
    /// background thread and passes it to [#complete].
    public Optional<Compaction> prepare(long keptOffset) {
        try {
            if (!mayCompact()) return Optional.empty();
            long nowMs = replica.wallClock.retentionNowMs();
            updateLimit(nowMs);
            return replica.log.compaction().prepare(replica.highWatermark(), keptOffset, nowMs);
        } finally {
            replica.log.compaction().release();
        }
    }

    /// See [LogCompaction#press].
    public void press() {
        if (!mayCompact()) return;
        replica.log.compaction().press();
        replica.publish();
    }

    /// Any thread.
    public boolean isPressed() {
        return replica.log.compaction().isPressed();
    }

    /// See [LogCompaction#producerPauseMs]. Any thread.
    public long producerPauseMs(int bytes) {
        return replica.log.compaction().producerPauseMs(bytes, clockMs);
    }

    /// See [LogCompaction#failure]. Any thread.
    public Optional<String> failure() {
        return replica.log.compaction().failure();
    }

    /// See [LogCompaction#violation]. Any thread.
    public Optional<String> violation() {
        return replica.log.compaction().violation();
    }

    /// Applies a step of a compaction, and returns the bytes saved. See [LogCompaction#complete].
    public long complete(Compaction compaction) {
        if (replica.isClosed()) {
            compaction.abandon();
            return 0;
        }
        try {
            return replica.log.compaction().complete(compaction);
        } finally {
            replica.publish();
        }
    }

    /// A compaction sets the time at which tombstones expire.
    private boolean mayCompact() {
        return !replica.isClosed() && isEnabled() && !replica.wallClock.isInDoubt();
    }

    private void updateLimit(long nowMs) {
        LogView log = replica.log.view();
        long retentionMs = replica.log.compaction().deleteRetentionMs();
        long compactedOffset = Math.max(log.compactionLevel().dedupedEndOffset(), log.startOffset());
        long ownOffset = settled.at(Math.min(compactedOffset, log.endOffset()), retentionMs, nowMs);
        PurgeLimit limit = PurgeLimit.NOTHING;
        if (replica.assignment().replicas().size() == 1) limit = PurgeLimit.UNLIMITED;
        else if (replica.role() instanceof Leading leading) {
            limit = leading.purgeLimit(ownOffset);
            long wantedOffset = Math.min(ownOffset, log.compactionLevel().dedupedEndOffset());
            forFollowers = new PurgeLimit(limit.agreedEndOffset(), Long.MAX_VALUE, wantedOffset);
        } else if (replica.role() instanceof Following following) {
            if (log.sizeBytes() > 0) following.reportSettled(ownOffset, retentionMs / REPORTS_PER_RETENTION, nowMs);
            limit = following.purgeLimit();
        }
        replica.log.compaction().setLimit(limit);
    }
}
