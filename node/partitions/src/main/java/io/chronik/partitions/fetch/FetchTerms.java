package io.chronik.partitions.fetch;

import io.chronik.replication.PartitionView;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.requests.FetchRequest;

/// What a fetch asks for, apart from its partitions.
record FetchTerms(int maxWaitMs, int minBytes, int maxBytes, Client client, ReadPermissions permissions) {
    private static final short FIRST_VERSION_WITH_FOLLOWERS = 11;

    /// Everything about the consumer that decides whether a partition has something to tell it. `rack` is empty if
    /// it sent none, and `knowsFollowers` means that it can fetch from followers. `isDebugging` means that it has
    /// the replica id of Kafka's verification tools, and so may read a withheld mirror.
    record Client(
            IsolationLevel isolation,
            String rack,
            boolean knowsFollowers,
            boolean isDebugging,
            Object permissionBasis) {
        boolean readsCommitted() {
            return isolation == IsolationLevel.READ_COMMITTED;
        }

        /// The first offset that the consumer may not see.
        long limit(PartitionView view) {
            return readsCommitted() ? view.lastStableOffset() : view.highWatermark();
        }
    }

    /// Whether a response of `bytes` is so large and so close to its limit that the other partitions are not worth
    /// reading. Their first batches would seldom fit, and they come first in the next response.
    boolean isFull(long bytes) {
        return bytes >= minBytes && bytes >= FetchLimits.BUFFERED_BYTES - FetchLimits.BUFFERED_BYTES / 16;
    }

    /// Whether the client asks for what is there, and takes an empty response to mean that there is nothing.
    boolean neverWaits() {
        return maxWaitMs == 0 && minBytes <= 0;
    }

    /// `nodeMaxBytes` is the node's `fetch.max.bytes`.
    static FetchTerms of(FetchRequest fetch, int nodeMaxBytes, ReadPermissions permissions) {
        FetchLimits limits = FetchLimits.of(fetch.maxWait(), fetch.minBytes(), fetch.maxBytes(), nodeMaxBytes);
        Client client = new Client(
                fetch.isolationLevel(),
                fetch.rackId(),
                fetch.version() >= FIRST_VERSION_WITH_FOLLOWERS,
                fetch.replicaId() == FetchRequest.DEBUGGING_CONSUMER_ID,
                permissions.basis());
        return new FetchTerms(limits.maxWaitMs(), limits.minBytes(), limits.maxBytes(), client, permissions);
    }
}
