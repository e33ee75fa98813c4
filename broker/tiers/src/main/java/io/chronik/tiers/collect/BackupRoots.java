package io.chronik.tiers.collect;

import io.chronik.metadata.tier.RemoteLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Tells the collector what the backup points in this cluster's store refer to.
@FunctionalInterface
public interface BackupRoots {
    /// Passes the remote logs of each point to `visitor`, one at a time: the next only after the visitor's future
    /// has completed. That includes every point in the store, whichever cluster wrote it, also while backup is
    /// switched off or has no key, and a point that this node is writing. An empty URL means this cluster's store.
    ///
    /// The future fails if a point cannot be read, and the collector then deletes nothing. Must not block.
    CompletableFuture<Void> forEachPoint(Function<List<RemoteLog>, CompletableFuture<Void>> visitor);
}
