package io.chronik.tiers.read;

import io.chronik.base.Lane;
import io.chronik.log.read.LogView;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.RemotePart;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicIdPartition;

/// A node's reads from object stores: one cache and one download limit for all partitions. Thread-safe, and no method
/// blocks.
public final class RemoteReads {
    private final ReadProblems problems;
    private final Context context;
    private volatile ToLongFunction<TopicIdPartition> logStarts = _ -> 0;

    /// What the views of all partitions share.
    record Context(
            ManifestLoads manifests, BlockCache cache, ReadStreaks streaks, SearchedBlocks searched, Poll poll) {}

    /// @param hits reads that were served from the cache
    /// @param misses blocks that a reader had to wait for
    /// @param failures downloads that failed, or whose checksum was wrong
    public record Stats(
            long usedBytes, long capacityBytes, long hits, long misses, long downloadedBytes, long failures) {}

    /// The latest failure to read an object. `damaged` means that it is missing or corrupt, and that readers get
    /// CORRUPT_MESSAGE. Otherwise they wait.
    public record Problem(TopicIdPartition partition, String key, boolean damaged, String message) {}

    /// `timers` is the clock. Requests are started on `starter`, which keeps the store's code off event loops.
    public RemoteReads(Stores stores, Manifests manifests, ReadSettings settings, Lane timers, Executor starter) {
        this.problems = new ReadProblems(timers);
        this.context = new Context(
                new ManifestLoads(manifests, settings, timers, starter, problems),
                new BlockCache(stores, settings, timers, starter, problems),
                new ReadStreaks(settings, timers),
                new SearchedBlocks(),
                new Poll(timers, settings.pollMs()));
    }

    public RemotePart.Reader reader(TopicIdPartition partition, RemoteLog remote) {
        return view -> over(partition, remote, view.log());
    }

    /// The log that consists of the served copy `remote` and of `local`.
    public LogView over(TopicIdPartition partition, RemoteLog remote, LogView local) {
        return new TieredLog(context, partition, remote, local, remote.startOffset());
    }

    public Stats stats() {
        return context.cache.stats();
    }

    /// `current` gives the offset from which a partition's copy is served, or `Long.MAX_VALUE` if it is not.
    void onLogStarts(ToLongFunction<TopicIdPartition> current) {
        logStarts = current;
    }

    /// Oldest first. A problem is listed until its object has been read, its records have been deleted, or it has not
    /// occurred for ten minutes.
    public List<Problem> problems() {
        return problems.current(logStarts);
    }
}
