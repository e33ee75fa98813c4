package io.chronik.replication.fetch;

/// A follower's fetch as the leader sees it. Everything below `fetchOffset` is durable on `replica`, and
/// `nodeEpoch` is the broker epoch of the process that sent it. See [FetchPoint] for `settledOffset`.
public record FollowerPosition(
        int replica,
        long nodeEpoch,
        int leaderEpoch,
        long fetchOffset,
        int lastFetchedEpoch,
        long logStartOffset,
        long settledOffset) {
    /// A position without a report.
    public FollowerPosition(
            int replica, long nodeEpoch, int leaderEpoch, long fetchOffset, int lastFetchedEpoch, long logStartOffset) {
        this(replica, nodeEpoch, leaderEpoch, fetchOffset, lastFetchedEpoch, logStartOffset, FetchPoint.NO_REPORT);
    }
}
