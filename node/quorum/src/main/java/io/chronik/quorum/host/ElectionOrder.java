package io.chronik.quorum.host;

import io.chronik.quorum.MetadataLog.Leader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/// The order in which voters stand for election after the metadata leader's process has exited.
///
/// Each voter computes the same order, so that they do not start competing elections. A voter that has heard from
/// the leader in this epoch rejects the first candidate but not the second, so the first starts immediately and the
/// second shortly after. If that elects no leader, for instance because the first had the newer log, the order is
/// rotated by one and tried again after a pause. Two elections at once would split the votes.
final class ElectionOrder {
    static final long PAUSE_MS = 200;

    private Leader gone = new Leader(Leader.NONE, -1);
    private int attempts;
    private long notBeforeMs;

    /// The candidates to succeed `leader`, in order. Empty if it is too early to try again.
    synchronized List<Integer> next(Leader leader, int self, List<Integer> voters, long nowMs) {
        if (leader.equals(gone) && nowMs < notBeforeMs) return new ArrayList<>();
        attempts = leader.equals(gone) ? attempts + 1 : 0;
        gone = leader;
        notBeforeMs = nowMs + PAUSE_MS;
        TreeSet<Integer> order = new TreeSet<>(voters);
        order.add(self);
        order.remove(leader.nodeId());
        List<Integer> candidates = new ArrayList<>(order);
        Collections.rotate(candidates, -((leader.epoch() + attempts) % candidates.size()));
        return candidates;
    }
}
