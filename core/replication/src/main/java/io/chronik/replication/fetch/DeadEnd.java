package io.chronik.replication.fetch;

/// Why a replica's log cannot be continued.
public enum DeadEnd {
    /// It ends below the leader's log start offset, with records that have not expired here.
    BELOW_LEADERS_START,
    /// It has records that were never committed, or has deleted records that an unclean election has lost. Or either
    /// it or its leader was compacted with such records. No truncation can undo that.
    OTHER_HISTORY,
    /// The leader has removed tombstones or transaction markers that it never got.
    MISSED_TOMBSTONES,
    /// The follower's disk has no room for the records with which the leader has compacted its own log to a smaller
    /// size.
    NO_ROOM
}
