package io.chronik.partitions.replica;

import io.chronik.base.Wakeups;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.response.SliceLoader;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The fetches of a session whose records are no longer in memory. A disk reader brings them into the page cache and
/// returns them to the session. A follower that catches up therefore does not block the event loop that also carries
/// acknowledgements, votes and heartbeats. Called on the session's lane.
final class ColdFetches {
    private static final Logger LOG = LoggerFactory.getLogger(ColdFetches.class);

    private final Executor diskReaders;
    private final boolean isPaced;
    private final Inbox<PartitionFetch> session;

    /// Bounded by the session's fetches.
    private final Queue<PartitionFetch> waiting = new ConcurrentLinkedQueue<>();

    private volatile boolean loading;

    ColdFetches(Executor diskReaders, boolean isPaced, Inbox<PartitionFetch> session) {
        this.diskReaders = diskReaders;
        this.isPaced = isPaced;
        this.session = session;
    }

    void add(PartitionFetch fetch) {
        waiting.add(fetch);
    }

    /// Starts to load about `maxBytes`, unless a load is running. The session's inbox is drained when it has ended.
    void loadNext(int maxBytes) {
        if (loading || waiting.isEmpty()) return;
        loading = true;
        diskReaders.execute(() -> Wakeups.batch(() -> load(maxBytes)));
    }

    private void load(int maxBytes) {
        try {
            long bytes = 0;
            for (PartitionFetch fetch; (bytes == 0 || bytes < maxBytes) && (fetch = waiting.poll()) != null; ) {
                if (fetch.isCurrent()) bytes += load(fetch, maxBytes);
            }
        } finally {
            loading = false;
            session.drainSoon();
        }
    }

    /// Returns the bytes loaded. The session reads the log again, and responds with the error if that fails too.
    private int load(PartitionFetch fetch, int maxBytes) {
        LogView log = fetch.watched.partition().view().log();
        int wanted = Math.min(maxBytes, fetch.maxBytes());
        try {
            if (isPaced) log.awaitReadTurn(fetch.position.fetchOffset(), wanted);
            try (LogSlice slice = log.locate(fetch.position.fetchOffset(), log.endOffset(), wanted, true)) {
                SliceLoader.load(slice, 0);
                return slice.sizeBytes();
            }
        } catch (LogDamaged | LogFailure failure) {
            LOG.atDebug().setCause(failure).log("could not load the records of a replica fetch");
            return 0;
        } finally {
            fetch.loaded = true;
            session.add(fetch);
        }
    }
}
