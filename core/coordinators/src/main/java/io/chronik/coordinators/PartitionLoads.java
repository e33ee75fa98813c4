package io.chronik.coordinators;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The loads of one partition: which one is current, and who waits for it. Not thread-safe.
final class PartitionLoads {
    /// What the shards were asked for and have not begun yet, the oldest first.
    private final Queue<Load> asked = new ArrayDeque<>();

    /// The one that counts; null while this node does not lead the partition.
    private @Nullable Load wanted;

    /// Whether that one is under way.
    private boolean begun;

    private CompletableFuture<Void> loaded = new CompletableFuture<>();

    /// No two have the same ticket.
    record Load(long ticket, int partition, int leaderEpoch, CoordinatorShards shards) {}

    void ask(Load load) {
        wanted = load;
        asked.add(load);
    }

    /// The shards did not take it.
    void withdraw(Load load) {
        asked.remove(load);
    }

    /// The shards begin the load that they were asked for first, or load by themselves what they have, as after a
    /// failed append.
    @Nullable
    Load begin() {
        Load first = asked.isEmpty() ? wanted : asked.remove();
        if (counts(first)) begun = true;
        return first;
    }

    /// False when it was given up before.
    boolean end(@Nullable Load load) {
        if (!counts(load)) return false;
        begun = false;
        return true;
    }

    void giveUp() {
        wanted = null;
        begun = false;
    }

    boolean counts(@Nullable Load load) {
        return load != null && load.equals(wanted);
    }

    /// Whether it has failed, and nobody has tried again since.
    boolean isMissing(Load load) {
        return counts(load) && !begun && !loaded.isDone();
    }

    /// The answer is what should be there, if anything should.
    @Nullable
    Load onUnloaded() {
        if (loaded.isDone()) loaded = new CompletableFuture<>();
        return wanted;
    }

    CompletableFuture<Void> whenLoaded() {
        return loaded;
    }
}
