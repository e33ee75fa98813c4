package io.chronik.replication.fetch;

/// The position from which a follower fetches. Everything below `fetchOffset` is durable on the follower, and the
/// record before it has the leader epoch `lastFetchedEpoch` (-1 if there is none). `fetchId` matches the
/// [FetchResult] to this fetch.
///
/// @param settledOffset the follower's report of how far it is compacted, or [#NO_REPORT]; see `ReplicaCompaction`
public record FetchPoint(
        long fetchId,
        int leader,
        int leaderEpoch,
        long fetchOffset,
        int lastFetchedEpoch,
        long logStartOffset,
        long highWatermark,
        long settledOffset) {
    public static final long NO_REPORT = -1;
    /// A `fetchOffset` that acknowledges nothing. Every leader responds with both ends of its log.
    public static final long NO_OFFSET = -1;
}
