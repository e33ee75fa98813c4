package io.chronik.protocol.health;

import java.util.List;

/// Which votes of the metadata quorum can be counted on, by what its leader reports.
public record VoterProgress(int leader, long highWatermark, List<Replica> voters, List<Replica> observers) {
    /// A voter that has not had the whole log for this long cannot be counted on. An idle one fetches twice a second.
    private static final long MAX_BEHIND_MS = 5_000;

    /// `caughtUpMs` is when it last had the whole log, by the leader's clock, or -1.
    public record Replica(int id, long logEndOffset, long caughtUpMs) {}

    /// Whether the voter follows the leader with the data directory that votes.
    public boolean works(Replica voter) {
        return !isDisplaced(voter) && !isBehind(voter);
    }

    /// Whether the voter's node has since followed the leader with another data directory.
    public boolean isDisplaced(Replica voter) {
        return observers.stream().anyMatch(other -> other.id == voter.id && other.caughtUpMs > voter.caughtUpMs);
    }

    private boolean isBehind(Replica voter) {
        if (voter.id == leader) return false;
        // A new leader has no time for a voter until its second fetch.
        if (voter.caughtUpMs < 0) return voter.logEndOffset < 0 || voter.logEndOffset < highWatermark;
        return voters.stream().anyMatch(other -> other.caughtUpMs - voter.caughtUpMs > MAX_BEHIND_MS);
    }
}
