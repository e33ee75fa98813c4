package io.chronik.replication.fetch;

/// Why a follower's log cannot be continued.
public enum DeadEnd {
    /// It ends below the leader's log start offset, with records that have not expired here.
    BELOW_LEADERS_START,
    /// The leader has removed tombstones or transaction markers that it never got. Or it was compacted with records
    /// that an unclean election has lost.
    MISSED_TOMBSTONES
}
