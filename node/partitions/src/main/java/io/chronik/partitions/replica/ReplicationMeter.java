package io.chronik.partitions.replica;

/// Receives replication events for metrics. Any thread.
public interface ReplicationMeter {
    /// The controller committed a leader's proposal to shrink an ISR.
    void onIsrShrunk();

    /// The controller committed a leader's proposal to expand an ISR.
    void onIsrExpanded();

    /// A follower received a response while `lag` records behind the leader's high watermark. `lag` can be
    /// negative.
    void onFetched(ReplicaKey partition, long lag);

    /// The replica has stopped following.
    void onStopped(ReplicaKey partition);

    /// This node became the leader of a partition in an unclean election.
    void onUncleanElection();

    /// A replica on this node truncated this many committed records after an unclean election.
    void onCommittedLost(long records);

    /// `bytes` were sent under the leader's throttle.
    void onThrottledSent(long bytes);

    /// `bytes` were fetched under the follower's throttle.
    void onThrottledFetched(long bytes);

    ReplicationMeter NONE = new ReplicationMeter() {
        @Override
        public void onIsrShrunk() {}

        @Override
        public void onIsrExpanded() {}

        @Override
        public void onFetched(ReplicaKey partition, long lag) {}

        @Override
        public void onStopped(ReplicaKey partition) {}

        @Override
        public void onUncleanElection() {}

        @Override
        public void onCommittedLost(long records) {}

        @Override
        public void onThrottledSent(long bytes) {}

        @Override
        public void onThrottledFetched(long bytes) {}
    };
}
