package io.chronik.replication;

import io.chronik.base.Invariant;
import io.chronik.replication.isr.IsrProposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/// The leader's record of how far each replica has *durably* replicated, and the high watermark and desired ISR
/// that follow from it. It does no I/O, is owned by the partition's lane, and is created anew for each leader
/// epoch.
///
/// ## Invariants
///
/// - The high watermark advances to the lowest durable end offset in the committed ISR *and* in
///   every proposed ISR that may still be committed (Kafka's "maximal ISR", KIP-497). So whichever ISR the
///   controller elects the next leader from, that leader has every committed record. [#checkCommittedBy] has the
///   conditions for an advance.
/// - A follower's offset is 0 until it has fetched in this epoch. It returns to 0 when the follower restarts or may
///   have been removed as a replica, because it may then have lost its data.
/// - To join the ISR, a follower must pass the check in [#propose], and have all that the leader had at one of its
///   recent fetches, because the high watermark can be stale or stand still.
/// - A follower leaves the desired ISR when it has not caught up for `replica.lag.time.max.ms`. It counts as caught
///   up at a fetch if that fetch, or the next one, reaches the leader's end offset of that moment.
final class ReplicaProgress {
    private static final long NEVER = Long.MIN_VALUE / 2;
    private static final long UNKNOWN_EPOCH = -1;
    /// A follower that has fetched in vain for this many times `replica.lag.time.max.ms` counts as absent.
    private static final int STUCK_FACTOR = 30;

    private final int self;

    private final long epochStartMs;

    private final Map<Integer, Follower> followers = new TreeMap<>();

    /// The proposals that may have been committed, or may still be.
    private final List<IsrProposal> open = new ArrayList<>();

    private int assignedEpoch = -1;
    private List<Integer> isr;
    private int minInSync;
    private boolean hasElr;
    private long ownDurableEnd;
    private long deletedByFollowerOffset;
    private long highWatermark;

    private static final class Follower {
        private long nodeEpoch = UNKNOWN_EPOCH;
        private long durableEnd;
        private long startOffset;
        private boolean isStartKnown;
        private long fetchedMs = NEVER;

        /// The leader's log end offset at the last fetch.
        private long leaderEnd = Long.MAX_VALUE;

        /// The last time at which the follower had the leader's whole log.
        private long caughtUpMs;
        /// The last fetch at which it had got further, or had everything.
        private long advancedMs = NEVER;

        private long settledOffset;

        /// While this is positive, its times above stand for the present. Two sessions can overlap.
        private int idleFetches;
        /// Outside the ISR: the leader's log end offset at `catchUpTargetMs`, which it has yet to reach, or -1.
        private long catchUpTargetOffset = -1;

        private long catchUpTargetMs;
        /// The `catchUpTargetMs` of the last target that it has reached.
        private long reachedMs = NEVER;

        Follower(long caughtUpMs) {
            this.caughtUpMs = caughtUpMs;
        }

        /// Forgets the follower's progress.
        void startOver() {
            durableEnd = 0;
            startOffset = 0;
            fetchedMs = NEVER;
            leaderEnd = Long.MAX_VALUE;
            settledOffset = 0;
            forgetGoals();
        }

        void forgetGoals() {
            catchUpTargetOffset = -1;
            reachedMs = NEVER;
        }

        /// A target stays until it is reached, because under load no fetch finds the follower at the leader's end.
        void updateCatchUpTarget(long leaderEndOffset, long nowMs) {
            if (catchUpTargetOffset >= 0 && durableEnd < catchUpTargetOffset) return;
            if (catchUpTargetOffset >= 0) reachedMs = catchUpTargetMs;
            if (durableEnd >= leaderEndOffset) reachedMs = nowMs;
            catchUpTargetOffset = leaderEndOffset;
            catchUpTargetMs = nowMs;
        }
    }

    /// `highWatermark` is the replica's value at its election. The members of `isr` are considered caught up at
    /// `nowMs`, but their offsets are unknown.
    ReplicaProgress(int self, List<Integer> isr, int minInSync, long highWatermark, long nowMs) {
        this.self = self;
        this.isr = List.copyOf(isr);
        this.minInSync = minInSync;
        this.highWatermark = highWatermark;
        this.epochStartMs = nowMs;
        for (int replica : isr) if (replica != self) followers.put(replica, new Follower(nowMs));
    }

    /// Everything below `endOffset` is durable on the leader. Returns whether the high watermark advanced.
    boolean advanceSelf(long endOffset) {
        if (endOffset <= ownDurableEnd) return false;
        ownDurableEnd = endOffset;
        return moveHighWatermark();
    }

    /// Whether `replica` has already fetched with a newer broker epoch.
    boolean isStale(int replica, long nodeEpoch) {
        Follower known = followers.get(replica);
        return known != null && nodeEpoch < known.nodeEpoch;
    }

    /// `replica` has fetched from `endOffset`, so everything below is durable there. `leaderEnd` is the leader's
    /// log end offset. Returns whether the high watermark advanced.
    boolean advance(int replica, long nodeEpoch, long endOffset, long leaderEnd, long nowMs) {
        Follower follower = followers.computeIfAbsent(replica, _ -> new Follower(NEVER));
        if (nodeEpoch > follower.nodeEpoch) {
            // The follower has restarted, possibly with another disk.
            follower.nodeEpoch = nodeEpoch;
            follower.startOver();
        }
        if (endOffset >= leaderEnd) follower.caughtUpMs = nowMs;
        else if (endOffset >= follower.leaderEnd)
            follower.caughtUpMs = Math.max(follower.caughtUpMs, follower.fetchedMs);
        if (endOffset > follower.durableEnd || endOffset >= leaderEnd || follower.fetchedMs == NEVER)
            follower.advancedMs = nowMs;
        follower.durableEnd = Math.max(follower.durableEnd, endOffset);
        if (!isr.contains(replica)) follower.updateCatchUpTarget(leaderEnd, nowMs);
        follower.leaderEnd = leaderEnd;
        follower.fetchedMs = nowMs;
        return moveHighWatermark();
    }

    /// See [Partition#onFollowerIdle]. Call after [#advance].
    LongConsumer beginIdle(int replica) {
        Follower follower = followers.get(replica);
        if (follower == null) return _ -> {};
        long nodeEpoch = follower.nodeEpoch;
        follower.idleFetches++;
        return heardMs -> {
            follower.idleFetches--;
            follower.caughtUpMs = Math.max(follower.caughtUpMs, heardMs);
            if (follower.nodeEpoch != nodeEpoch || follower.fetchedMs == NEVER) return;
            follower.fetchedMs = Math.max(follower.fetchedMs, heardMs);
            follower.advancedMs = Math.max(follower.advancedMs, heardMs);
        };
    }

    /// Whether time alone cannot change the desired ISR.
    boolean isIdle() {
        for (int replica : isr) {
            Follower follower = followers.get(replica);
            if (replica != self && (follower == null || follower.idleFetches == 0)) return false;
        }
        return !hasElr;
    }

    /// Notes whether `replica` has deleted records that it was known to have. One that merely began its log at the
    /// leader's start has decided nothing. Call before [#advance].
    void onStartReported(int replica, long nodeEpoch, long startOffset) {
        Follower follower = followers.get(replica);
        if (follower == null || startOffset <= follower.startOffset || startOffset > follower.durableEnd) return;
        if (follower.nodeEpoch == nodeEpoch && isr.contains(replica))
            deletedByFollowerOffset = Math.max(deletedByFollowerOffset, startOffset);
    }

    long deletedByFollowerOffset() {
        return deletedByFollowerOffset;
    }

    /// Records the log start offset of `replica`. Call after [#advance].
    void keepsFrom(int replica, long startOffset) {
        Follower follower = followers.get(replica);
        if (follower == null) return;
        follower.startOffset = startOffset;
        follower.isStartKnown = true;
    }

    /// Records a report of `replica`; see [FetchPoint#settledOffset()]. Call after [#advance].
    void onSettled(int replica, long settledOffset) {
        Follower follower = followers.get(replica);
        if (follower != null) follower.settledOffset = settledOffset;
    }

    /// The lowest offset that the followers among `replicas` have reported in this epoch, whether they run or not.
    long settledOffset(List<Integer> replicas) {
        long lowest = Long.MAX_VALUE;
        for (int replica : replicas) {
            Follower follower = followers.get(replica);
            if (replica != self) lowest = Math.min(lowest, follower == null ? 0 : follower.settledOffset);
        }
        return lowest;
    }

    /// The lowest end offset of the followers among `replicas` that are copying the log. All count until they have
    /// had `maxLagMs` to fetch in this epoch.
    long fetchedOffset(List<Integer> replicas, long maxLagMs, long nowMs) {
        long lowest = Long.MAX_VALUE;
        for (int replica : replicas) {
            Follower follower = followers.get(replica);
            boolean isIdle = follower != null && follower.idleFetches > 0;
            boolean copies = follower != null
                    && nowMs - follower.fetchedMs <= maxLagMs
                    && (nowMs - follower.advancedMs) / STUCK_FACTOR <= maxLagMs;
            if (replica != self && (isIdle || copies || nowMs - epochStartMs <= maxLagMs))
                lowest = Math.min(lowest, durableEnd(replica));
        }
        return lowest;
    }

    /// An idle follower has no start offset to adopt, and does not report again.
    void forgetStarts() {
        followers.values().forEach(follower -> follower.isStartKnown &= follower.idleFetches > 0);
    }

    /// Whether `replica` is in sync, and has said since [#forgetStarts] that its log starts at `offset`.
    boolean startsAt(int replica, long offset) {
        Follower follower = followers.get(replica);
        return follower != null && isr.contains(replica) && follower.isStartKnown && follower.startOffset == offset;
    }

    /// The lowest log start offset in the ISR. `ownStartOffset` is the leader's.
    long lowWatermark(long ownStartOffset) {
        long lowest = ownStartOffset;
        for (int replica : isr) {
            if (replica == self) continue;
            Follower follower = followers.get(replica);
            lowest = Math.min(lowest, follower == null ? 0 : follower.startOffset);
        }
        return lowest;
    }

    /// Until the proposal's outcome is known, a record is committed only when both the current and the proposed ISR
    /// have it.
    void propose(IsrProposal proposal) {
        for (int replica : proposal.replicas()) {
            Invariant.check(
                    replica == self || isr.contains(replica) || durableEnd(replica) >= highWatermark,
                    "node %d would join the ISR without the records below the high watermark %d",
                    replica,
                    highWatermark);
        }
        open.add(proposal);
    }

    /// The proposal will never be committed. Returns whether the high watermark advanced.
    boolean reject(long proposalId) {
        open.removeIf(proposal -> proposal.proposalId() == proposalId);
        return moveHighWatermark();
    }

    /// Applies the replica set of `partitionEpoch`. A node that was removed as a replica has deleted its log, so
    /// its progress is forgotten. If a partition epoch was skipped, that may have happened to any follower outside
    /// the ISR.
    void assign(List<Integer> replicas, List<Integer> inSync, int partitionEpoch) {
        boolean missed = partitionEpoch > assignedEpoch + 1;
        assignedEpoch = partitionEpoch;
        followers.forEach((replica, follower) -> {
            if (!replicas.contains(replica) || (missed && !inSync.contains(replica))) follower.startOver();
        });
    }

    /// Call it before [#commit].
    void setHasElr(boolean any) {
        hasElr = any;
    }

    /// Applies the ISR that the controller committed in `partitionEpoch`, which also settles all proposals based on
    /// earlier epochs. Returns whether the high watermark advanced.
    boolean commit(List<Integer> newIsr, int partitionEpoch) {
        for (int replica : newIsr) {
            Follower follower = followers.get(replica);
            // A follower that has just joined gets the full lag time to catch up.
            if (follower != null && !isr.contains(replica)) {
                follower.caughtUpMs = Math.max(follower.caughtUpMs, follower.fetchedMs);
                follower.forgetGoals();
            }
        }
        isr = List.copyOf(newIsr);
        open.removeIf(proposal -> proposal.partitionEpoch() < partitionEpoch);
        return moveHighWatermark();
    }

    /// Returns whether the high watermark advanced.
    boolean setMinInSync(int changed) {
        minInSync = changed;
        return moveHighWatermark();
    }

    /// The ISR that the leader wants now, sorted: the members that have caught up within `maxLagMs`, and the other
    /// followers that have done so since they left, and may join.
    List<Integer> desiredIsr(long maxLagMs, long nowMs) {
        TreeSet<Integer> desired = new TreeSet<>();
        desired.add(self);
        followers.forEach((replica, follower) -> {
            boolean member = isr.contains(replica);
            boolean inTime = follower.idleFetches > 0 || nowMs - follower.caughtUpMs <= maxLagMs;
            if (member ? inTime : mayJoin(follower, nowMs - maxLagMs)) desired.add(replica);
        });
        return List.copyOf(desired);
    }

    private boolean mayJoin(Follower follower, long sinceMs) {
        return follower.durableEnd >= highWatermark && follower.reachedMs >= sinceMs;
    }

    /// The follower's broker epoch, or -1 if it has not fetched in this leader epoch.
    long nodeEpoch(int replica) {
        Follower follower = followers.get(replica);
        return follower == null ? UNKNOWN_EPOCH : follower.nodeEpoch;
    }

    List<Integer> isr() {
        return isr;
    }

    /// The members of the committed ISR and of every proposed ISR that may still be committed.
    List<Integer> maximalIsr() {
        TreeSet<Integer> members = new TreeSet<>(isr);
        open.forEach(proposal -> members.addAll(proposal.replicas()));
        return List.copyOf(members);
    }

    boolean hasEnoughInSync() {
        return isr.size() >= minInSync;
    }

    int minInSync() {
        return minInSync;
    }

    long highWatermark() {
        return highWatermark;
    }

    /// Checks a high watermark that has just advanced against the metadata, from which the next leader is elected.
    void checkCommittedBy(Assignment assignment) {
        List<Integer> members = assignment.isr();
        Invariant.check(!assignment.hasElr(), "records would be committed while a replica outside the ISR may lead");
        Invariant.check(
                members.size() >= minInSync,
                "records would be committed by %d replicas, where %d are required",
                members.size(),
                minInSync);
        for (int i = 0; i < members.size(); i++) {
            int member = members.get(i);
            Invariant.check(
                    durableEnd(member) >= highWatermark,
                    "node %d of the ISR would lack records below the high watermark %d",
                    member,
                    highWatermark);
        }
    }

    private boolean moveHighWatermark() {
        if (!hasEnoughInSync() || hasElr || isr.isEmpty()) return false;
        long reached = smallestDurableEnd(isr);
        for (IsrProposal proposal : open) reached = Math.min(reached, smallestDurableEnd(proposal.replicas()));
        if (reached <= highWatermark) return false;
        highWatermark = reached;
        return true;
    }

    private long smallestDurableEnd(List<Integer> replicas) {
        long smallest = Long.MAX_VALUE;
        for (int replica : replicas) smallest = Math.min(smallest, durableEnd(replica));
        return smallest;
    }

    private long durableEnd(int replica) {
        if (replica == self) return ownDurableEnd;
        Follower follower = followers.get(replica);
        return follower == null ? 0 : follower.durableEnd;
    }
}
