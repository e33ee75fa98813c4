package io.chronik.server.coordinator;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Keeps this node's transaction coordinators from deciding commits, so that a backup can find offsets at which no
/// transaction is committed in part (`docs/design/backup.md`). Records and aborts go on. Any thread.
public interface CommitPause {
    /// The state of one partition of `__transaction_state`.
    ///
    /// @param commitCount changes with every commit that is decided
    /// @param committingMs the age of the oldest commit whose markers are not all written, or -1 if there is none
    /// @param topics those that transactions have committed to lately
    record Shard(int partition, int leaderEpoch, long commitCount, long committingMs, List<String> topics) {
        public boolean isDrained() {
            return committingMs < 0;
        }
    }

    /// New commits wait for `durationMs` from now; 0 ends the pause. There is a future for each partition that is
    /// led here, and it fails if that is not loaded.
    List<CompletableFuture<Shard>> pause(long durationMs);
}
