package io.chronik.partitions;

/// Spaces out periodic work whose cost grows with the replicas, so that its share of the CPU does not. Used by one
/// thread at a time.
public final class SweepPace {
    private final int replicasPerRound;
    private long credit;

    public SweepPace(int replicasPerRound) {
        this.replicasPerRound = replicasPerRound;
    }

    /// A round without work, after which the next may be due at once.
    void skip() {
        credit += replicasPerRound;
    }

    /// Call it or [#skip] once in each round.
    public boolean isDue(int replicaCount) {
        credit += replicasPerRound;
        if (credit < replicaCount) return false;
        credit = 0;
        return true;
    }
}
