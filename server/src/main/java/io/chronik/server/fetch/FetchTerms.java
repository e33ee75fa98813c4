package io.chronik.server.fetch;

import io.chronik.replication.PartitionView;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.requests.FetchRequest;

/// What a fetch asks for, apart from its partitions.
record FetchTerms(int maxWaitMs, int minBytes, int maxBytes, Client client, ReadPermissions permissions) {
    private static final short FIRST_VERSION_WITH_FOLLOWERS = 11;

    /// A longer wait is cut short, so that the state of a client that has disappeared is freed soon.
    private static final int MAX_WAIT_MS = 60_000;

    /// The largest response unless `fetch.min.bytes` is larger. It is the size to which Linux lets a socket's send
    /// buffer grow (tcp_wmem). A larger response is sent in pieces, each with a wake-up here and at the client.
    private static final int BUFFERED_BYTES = 4 << 20;

    /// Everything about the consumer that decides whether a partition has something to tell it. `rack` is empty if
    /// it sent none, and `knowsFollowers` means that it can fetch from followers.
    record Client(IsolationLevel isolation, String rack, boolean knowsFollowers, Object permissionBasis) {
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
        return bytes >= minBytes && bytes >= BUFFERED_BYTES - BUFFERED_BYTES / 16;
    }

    /// `nodeMaxBytes` is the node's `fetch.max.bytes`.
    ///
    /// The minimum is capped at the maximum. If the maximum is zero or negative, a fetch with a positive minimum
    /// still waits for the one batch that is always returned.
    static FetchTerms of(FetchRequest fetch, int nodeMaxBytes, ReadPermissions permissions) {
        int boundBytes = Math.min(nodeMaxBytes, Math.max(fetch.minBytes(), BUFFERED_BYTES));
        int maxBytes = Math.max(0, Math.min(fetch.maxBytes(), boundBytes));
        int minBytes = Math.min(fetch.minBytes(), Math.max(1, maxBytes));
        Client client = new Client(
                fetch.isolationLevel(),
                fetch.rackId(),
                fetch.version() >= FIRST_VERSION_WITH_FOLLOWERS,
                permissions.basis());
        return new FetchTerms(Math.clamp(fetch.maxWait(), 0, MAX_WAIT_MS), minBytes, maxBytes, client, permissions);
    }
}
