package io.chronik.replication;

import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.fetch.Dispute;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A follower's check of its leader's log start offset (`docs/design/retention.md`). What only the leader's
/// retention has deleted is deleted here if it is in the object store, or if this node's clock and settings
/// agree. Used on the lane.
final class LeaderStart {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderStart.class);
    private static final int CHECKS_UNTIL_DISPUTE = 100;
    private static final long NEVER = Long.MAX_VALUE;

    private final ReplicaState replica;
    private final long patienceMs;
    private LogStart reported = LogStart.confirmed(0);
    /// What the leader has behind its start offset.
    private long retainedBytes;

    private long doubtedMs = NEVER;
    private long nextCheckMs = Long.MIN_VALUE;
    private boolean isDisputed;
    private boolean isReported;

    /// Clocks and metadata differ a little between nodes, so only a doubt of `patienceMs` is a dispute.
    LeaderStart(ReplicaState replica, long patienceMs) {
        this.replica = replica;
        this.patienceMs = patienceMs;
    }

    void onReported(LogStart start, long leaderRetainedBytes) {
        reported = start;
        retainedBytes = leaderRetainedBytes;
        isReported = true;
    }

    boolean isReported() {
        return isReported;
    }

    long reportedOffset() {
        return reported.offset();
    }

    Optional<Dispute> dispute() {
        return isDisputed ? Optional.of(new Dispute.Start(reported.offset())) : Optional.empty();
    }

    /// Takes over as much as is justified, but nothing above the high watermark, which must stay within the log.
    void adopt() {
        long wanted = Math.min(reported.offset(), replica.deletableEndOffset());
        boolean deletes = wanted > replica.log.start().offset();
        long offset = permits(wanted) && deletes ? wanted : Math.min(wanted, reported.confirmedOffset());
        if (offset <= replica.log.start().confirmedOffset()) return;
        try {
            replica.deleteBelow(offset);
            replica.publish();
        } catch (LogFailure failure) {
            LOG.atWarn()
                    .addKeyValue("partition", replica.id)
                    .setCause(failure)
                    .log("a follower could not advance its log start offset; retrying");
        }
    }

    /// Whether the local records below `offset`, which is not above the leader's start, may be deleted.
    boolean permits(long offset) {
        long nowMs = replica.lane.nowMs();
        long fromOffset = Math.max(replica.log.start().offset(), reported.confirmedOffset());
        if (replica.remote().isServed())
            fromOffset = Math.max(fromOffset, replica.remote().endOffset());
        if (offset <= fromOffset || (nowMs >= nextCheckMs && haveExpired(fromOffset, offset))) {
            doubtedMs = NEVER;
            isDisputed = false;
            return true;
        }
        if (nowMs >= nextCheckMs) onDoubt(offset, nowMs);
        return false;
    }

    private boolean haveExpired(long fromOffset, long toOffset) {
        try {
            return replica.log
                            .retention()
                            .expiredEndOffset(fromOffset, toOffset, retainedBytes, replica.wallClock.nowMs())
                    == toOffset;
        } catch (LogFailure | LogDamaged checkedAgain) {
            return false;
        }
    }

    private void onDoubt(long offset, long nowMs) {
        nextCheckMs = nowMs + patienceMs / CHECKS_UNTIL_DISPUTE;
        // The leader may be right, so the records are kept without a dispute.
        if (replica.log.retention().mayBeLargerElsewhere(offset)) return;
        doubtedMs = Math.min(doubtedMs, nowMs);
        if (isDisputed || nowMs - doubtedMs < patienceMs) return;
        isDisputed = true;
        LOG.atError()
                .addKeyValue("partition", replica.id)
                .addKeyValue("leader", replica.assignment().leader())
                .addKeyValue("leaderStartOffset", reported.offset())
                .log("the leader has deleted records that have not expired on this node; they are kept here");
    }
}
