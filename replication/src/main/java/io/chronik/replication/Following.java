package io.chronik.replication;

import io.chronik.log.PartitionLog.FollowerAppend;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.read.LogView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A follower in one leader epoch. It syncs what it has, fetches from where that ends, appends, syncs, and so on: its
/// fetch offset is its durable end, and so its acknowledgement. Where its log is not its leader's it is cut. On the
/// partition's lane.
final class Following implements ReplicaRole {
    private static final Logger LOG = LoggerFactory.getLogger(Following.class);
    private static final long RETRY_FETCH_MS = 100;
    private static final long RETRY_APPEND_MS = 1_000;
    private static final long NOTHING_ASKED = 0;

    /// What it does now. It fetches only when everything that it has is durable: a fetch promises that.
    private enum State {
        SYNCING,
        FETCHING,
        /// For a while, after a failure.
        WAITING,
        /// The leader's log contradicts what was committed here: an operator has to decide.
        STUCK
    }

    private final ReplicaState replica;
    private State state = State.SYNCING;
    private long askedId = NOTHING_ASKED;
    private long leaderHighWatermark;
    private long leaderStartOffset;

    Following(ReplicaState replica) {
        this.replica = replica;
    }

    private void become(State next) {
        state = next;
        askedId = NOTHING_ASKED;
    }

    // ---- Asking ----

    void begin() {
        syncThenFetch();
    }

    void onSynced() {
        if (state == State.SYNCING) syncThenFetch();
    }

    private void syncThenFetch() {
        become(State.SYNCING);
        if (replica.syncTheRest()) return;
        LogView durable = replica.log.view();
        learnHighWatermark(durable);
        followStart();
        fetch(replica.log.view());
    }

    /// Of what the leader has said to be committed, this replica can know what is durable here.
    private void learnHighWatermark(LogView log) {
        long committed = Math.min(leaderHighWatermark, log.durableEndOffset());
        if (committed <= replica.highWatermark()) return;
        replica.commit(committed);
        replica.tellListeners();
    }

    private void fetch(LogView log) {
        Assignment assignment = replica.assignment();
        state = State.FETCHING;
        askedId = replica.nextFetchId();
        replica.peers.fetchNext(
                replica.partition,
                new FetchPoint(
                        askedId,
                        assignment.leader(),
                        assignment.leaderEpoch(),
                        log.endOffset(),
                        lastFetchedEpoch(log),
                        log.startOffset(),
                        replica.highWatermark()));
    }

    /// The epoch of the last record, -1 when there is none. (An epoch may have begun here without one.)
    private static int lastFetchedEpoch(LogView log) {
        return log.endOffset() > log.startOffset()
                ? log.epochAt(log.endOffset() - 1).orElse(-1)
                : -1;
    }

    private void fetchLater(long delayMs) {
        become(State.WAITING);
        replica.lane.after(delayMs, () -> {
            if (replica.role() == this && state == State.WAITING) syncThenFetch();
        });
    }

    /// Nothing is asked any more.
    void end() {
        replica.peers.stopFetching(replica.id);
    }

    // ---- Answers ----

    void onFetched(FetchResult fetched) {
        if (!isAnswer(fetched)) return;
        try {
            switch (fetched) {
                case FetchResult.Records records -> onRecords(records);
                case FetchResult.Diverged(long id, int epoch, long end) -> cut(commonEnd(epoch, end));
                case FetchResult.OutOfRange(long id, long leaderStart, long leaderEnd) ->
                    onOutOfRange(leaderStart, leaderEnd);
                case FetchResult.Failed failed -> fetchLater(RETRY_FETCH_MS);
            }
        } catch (LogFailure failure) {
            LOG.atWarn()
                    .addKeyValue("partition", replica.id)
                    .setCause(failure)
                    .log("a follower's log did not take what was fetched");
            fetchLater(RETRY_APPEND_MS);
        }
        replica.publish();
    }

    /// An answer to anything else is late: what it says may be about records that are not here any more.
    private boolean isAnswer(FetchResult fetched) {
        return state == State.FETCHING && fetched.fetchId() == askedId;
    }

    private void onRecords(FetchResult.Records fetched) {
        dropWhatIsGoneAtTheLeader(fetched);
        switch (replica.log.appendAsFollower(fetched.records(), replica.wallClock.nowMs())) {
            case FollowerAppend.Appended appended -> {
                leaderHighWatermark = fetched.leaderHighWatermark();
                leaderStartOffset = fetched.leaderStartOffset();
                syncThenFetch();
            }
            case FollowerAppend.Rejected(String why) -> {
                LOG.atError()
                        .addKeyValue("partition", replica.id)
                        .addKeyValue("leader", replica.assignment().leader())
                        .addKeyValue("endOffset", replica.log.view().endOffset())
                        .addKeyValue("cause", why)
                        .log("fetched records refused");
                fetchLater(RETRY_APPEND_MS);
            }
        }
    }

    /// The leader's log begins inside of a batch, and where this one ends: whether this one had that batch can't be
    /// asked any more, and what it has instead ends inside of it, too.
    private void dropWhatIsGoneAtTheLeader(FetchResult.Records fetched) {
        LogView own = replica.log.view();
        if (fetched.leaderStartOffset() < own.endOffset() || own.startOffset() == own.endOffset()) return;
        for (var batch : fetched.records().batches()) {
            if (batch.baseOffset() < own.endOffset()) replica.restartAt(own.endOffset());
            return;
        }
    }

    /// As far as this replica knows records to be committed: readers begin at the start, and end at the high
    /// watermark.
    private void followStart() {
        long start = Math.min(leaderStartOffset, replica.highWatermark());
        if (start <= replica.log.view().startOffset()) return;
        try {
            replica.log.advanceStartOffset(start);
            replica.publish();
        } catch (LogFailure failure) {
            LOG.atWarn()
                    .addKeyValue("partition", replica.id)
                    .setCause(failure)
                    .log("a follower's log does not begin where its leader's does yet");
        }
    }

    private void onOutOfRange(long leaderStart, long leaderEnd) {
        long ownEnd = replica.log.view().endOffset();
        if (ownEnd < leaderStart) {
            replica.restartAt(leaderStart);
            syncThenFetch();
        } else {
            cut(Math.min(leaderEnd, ownEnd));
        }
    }

    // ---- Cutting ----

    /// Where to cut the log when the leader says that its newest epoch that is not newer than our last one is `epoch`
    /// and ends at `endOffset`: behind what both have of that epoch.
    private long commonEnd(int epoch, long endOffset) {
        LogView log = replica.log.view();
        EpochEnd own = log.endOf(epoch);
        long ownEnd = own.equals(EpochEnd.UNDEFINED) ? log.startOffset() : own.endOffset();
        return Math.max(log.startOffset(), Math.min(endOffset, ownEnd));
    }

    private void cut(long endOffset) {
        int uncleanEpoch = replica.assignment().uncleanEpoch();
        if (endOffset < replica.highWatermark()) {
            if (uncleanEpoch <= replica.highWatermarkEpoch()) {
                stayStuck(endOffset);
                return;
            }
            loseCommitted(endOffset);
        }
        LogView before = replica.log.view();
        if (endOffset < before.endOffset() && uncleanEpoch > before.lastEpoch()) {
            // The high watermark that this replica knew may be some seconds old.
            LOG.atWarn()
                    .addKeyValue("partition", replica.id)
                    .addKeyValue("fromOffset", endOffset)
                    .addKeyValue("toOffset", before.endOffset())
                    .addKeyValue("uncleanEpoch", uncleanEpoch)
                    .log("records are lost, committed or not: an unclean leader does not have them");
        }
        replica.log.truncateTo(endOffset);
        long newEndOffset = replica.log.view().endOffset();
        replica.uncommit(newEndOffset);
        if (newEndOffset < before.endOffset()) syncThenFetch();
        else fetchLater(RETRY_FETCH_MS);
    }

    private void loseCommitted(long fromOffset) {
        long toOffset = replica.highWatermark();
        LOG.atError()
                .addKeyValue("partition", replica.id)
                .addKeyValue("fromOffset", fromOffset)
                .addKeyValue("toOffset", toOffset)
                .addKeyValue("uncleanEpoch", replica.assignment().uncleanEpoch())
                .log("committed records are lost: an unclean leader does not have them");
        replica.peers.onCommittedLost(replica.id, fromOffset, toOffset);
        replica.uncommit(fromOffset);
    }

    private void stayStuck(long endOffset) {
        become(State.STUCK);
        LOG.atError()
                .addKeyValue("partition", replica.id)
                .addKeyValue("leader", replica.assignment().leader())
                .addKeyValue("leaderEpoch", replica.assignment().leaderEpoch())
                .addKeyValue("commonEndOffset", endOffset)
                .addKeyValue("highWatermark", replica.highWatermark())
                .log("the leader does not have what was committed here: this replica stays as it is");
    }
}
