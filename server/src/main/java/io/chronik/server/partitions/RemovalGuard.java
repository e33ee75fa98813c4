package io.chronik.server.partitions;

import io.chronik.replication.Partition;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/// Lets a feature keep records beyond retention, and see what is removed in spite of that (ADR 0096). Thread-safe;
/// no method blocks.
public interface RemovalGuard {
    /// The result of [#beforeRemoval] where nothing is watched.
    CompletableFuture<Runnable> UNWATCHED = CompletableFuture.completedFuture(() -> {});

    RemovalGuard NONE = new RemovalGuard() {
        @Override
        public boolean appliesRetention(Collection<Partition> partitions) {
            return false;
        }

        @Override
        public CompletableFuture<Runnable> beforeRemoval(Partition partition, long endOffset, Cause cause) {
            return UNWATCHED;
        }
    };

    enum Cause {
        DELETE_RECORDS,
        COMPACTION
    }

    /// Called at each retention check. True if the guard applies retention to all of `partitions` itself.
    boolean appliesRetention(Collection<Partition> partitions);

    /// Whether the guard may need records of the partition's local log, even if they are in the object store.
    default boolean mayKeep(Partition partition) {
        return false;
    }

    /// Records below `endOffset` are about to be removed. The caller waits for the future, which never fails, and
    /// runs its result afterwards.
    CompletableFuture<Runnable> beforeRemoval(Partition partition, long endOffset, Cause cause);
}
