package io.chronik.partitions.fetch;

/// How long a Fetch or ShareFetch may wait and how large its response may be, within the node's bounds.
public record FetchLimits(int maxWaitMs, int minBytes, int maxBytes) {
    /// A longer wait is cut short, so that the state of a client that has disappeared is freed soon.
    static final int MAX_WAIT_MS = 60_000;

    /// The largest response unless `fetch.min.bytes` is larger. It is the size to which Linux lets a socket's send
    /// buffer grow (tcp_wmem). A larger response is sent in pieces, each with a wake-up here and at the client.
    static final int BUFFERED_BYTES = 4 << 20;

    /// `nodeMaxBytes` is the node's `fetch.max.bytes`; the others are the request's.
    ///
    /// The minimum is capped at the maximum. If the maximum is zero or negative, a fetch with a positive minimum
    /// still waits for the one batch that is always returned.
    public static FetchLimits of(int maxWaitMs, int minBytes, int maxBytes, int nodeMaxBytes) {
        int boundBytes = Math.min(nodeMaxBytes, Math.max(minBytes, BUFFERED_BYTES));
        int mostBytes = Math.max(0, Math.min(maxBytes, boundBytes));
        return new FetchLimits(
                Math.clamp(maxWaitMs, 0, MAX_WAIT_MS), Math.min(minBytes, Math.max(1, mostBytes)), mostBytes);
    }
}
