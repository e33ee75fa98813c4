package io.chronik.partitions.replica;

/// How followers fetch. A request waits at the leader for up to `maxWaitMs` (`replica.fetch.wait.max.ms`). Its
/// response has at most `responseBytes` of records (`replica.fetch.response.max.bytes`), and at most
/// `partitionBytes` per partition (`replica.fetch.max.bytes`), unless a single batch is larger. After a failure the
/// follower backs off for 20 ms, doubling with each further failure up to `backoffMs`.
///
/// Outside the ISR, `catchUpBytes` replaces `partitionBytes`.
public record ReplicaFetchSettings(
        int maxWaitMs, int partitionBytes, int catchUpBytes, int responseBytes, int backoffMs) {
    public static ReplicaFetchSettings defaults() {
        return new ReplicaFetchSettings(500, 1 << 20, 4 << 20, 4 << 20, 500);
    }
}
