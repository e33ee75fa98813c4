package io.chronik.partitions.handover;

import java.util.concurrent.CompletableFuture;

/// The data directory, as the [DiskMonitor] sees it. No method blocks.
public interface WatchedDisk {
    /// The outcome of a probe.
    enum State {
        WRITABLE,
        LOW_ON_SPACE,
        FULL,
        UNWRITABLE
    }

    /// What the logs have done since the previous call.
    ///
    /// @param syncMs the duration of the last group commit, or the age of the running one if that is more; -1 if
    ///     there was none
    record Writes(long syncMs, boolean failed) {}

    Writes takeWrites();

    /// Writes and syncs a block. One probe runs at a time.
    CompletableFuture<State> probe();
}
