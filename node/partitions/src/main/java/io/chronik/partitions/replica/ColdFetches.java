package io.chronik.partitions.replica;

import io.chronik.base.Wakeups;
import io.chronik.log.read.LogSlice;
import io.chronik.partitions.fetch.VerifiedRange;
import io.chronik.replication.PartitionView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// The fetches of a session whose records are no longer in memory. A disk reader loads and verifies them, and
/// returns them to the session. A follower that catches up therefore does not block the event loop that also carries
/// acknowledgements, votes and heartbeats. Called on the session's lane.
///
/// If no other fetch waits, the reader goes on to the records that follow, while the follower writes the first ones.
final class ColdFetches {
    private final Executor diskReaders;
    private final boolean isPaced;
    private final Inbox<PartitionFetch> session;
    private final LongSupplier clock;

    /// Bounded by the session's fetches.
    private final Queue<PartitionFetch> waiting = new ConcurrentLinkedQueue<>();

    /// What was read ahead for each partition's next fetch. Owned by the running load.
    private final Map<WatchedPartition, VerifiedRange> ahead = new HashMap<>();

    private volatile boolean loading;

    ColdFetches(Executor diskReaders, boolean isPaced, Inbox<PartitionFetch> session, LongSupplier clock) {
        this.diskReaders = diskReaders;
        this.isPaced = isPaced;
        this.session = session;
        this.clock = clock;
    }

    void add(PartitionFetch fetch) {
        waiting.add(fetch);
    }

    /// Starts to load about `maxBytes`, unless a load is running. The session's inbox is drained when it has ended.
    void loadNext(int maxBytes) {
        if (loading || waiting.isEmpty()) return;
        loading = true;
        diskReaders.execute(() -> load(maxBytes));
    }

    private void load(int maxBytes) {
        try {
            List<PartitionFetch> loaded = new ArrayList<>();
            Wakeups.batch(() -> loadWaiting(maxBytes, loaded));
            long nowMs = clock.getAsLong();
            ahead.values().removeIf(range -> range.isExpired(nowMs));
            for (PartitionFetch fetch : loaded) if (waiting.isEmpty()) readAhead(fetch, maxBytes);
        } finally {
            loading = false;
            session.drainSoon();
        }
    }

    private void loadWaiting(int maxBytes, List<PartitionFetch> loaded) {
        long bytes = 0;
        for (PartitionFetch fetch; (bytes == 0 || bytes < maxBytes) && (fetch = waiting.poll()) != null; ) {
            if (!fetch.isCurrent()) continue;
            bytes += verify(fetch, Math.min(maxBytes, fetch.maxBytes()));
            loaded.add(fetch);
        }
    }

    /// Returns the bytes verified. After a failure the session reads the log again, and responds with the error.
    private int verify(PartitionFetch fetch, int maxBytes) {
        PartitionView view = fetch.watched.partition().view();
        long offset = fetch.position.fetchOffset();
        try {
            VerifiedRange range = ahead.remove(fetch.watched);
            if (range == null || !range.isValid(view, offset, clock.getAsLong())) {
                if (isPaced) view.log().awaitReadTurn(offset, maxBytes);
                range = VerifiedRange.at(view, offset, view.log().endOffset(), maxBytes, clock);
            }
            fetch.verified = range;
            return range == null ? 0 : range.sizeBytes();
        } finally {
            fetch.loaded = true;
            session.add(fetch);
        }
    }

    private void readAhead(PartitionFetch fetch, int responseBytes) {
        VerifiedRange sent = fetch.verified;
        if (sent == null || sent.endOffset() == LogSlice.UNKNOWN_END) return;
        PartitionView view = fetch.watched.partition().view();
        int maxBytes = Math.min(responseBytes, fetch.maxBytes());
        if (sent.sizeBytes() < maxBytes / 4) return; // Most likely the end of the log.
        if (isPaced) view.log().awaitReadTurn(sent.endOffset(), maxBytes);
        VerifiedRange next = VerifiedRange.at(view, sent.endOffset(), view.log().endOffset(), maxBytes, clock);
        if (next != null) ahead.put(fetch.watched, next);
    }
}
