package io.chronik.links.supervisor;

import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/// Decides whether a group's offset for one partition is copied from the source. Pure.
enum OffsetCopy {
    COMMIT,
    /// Both sides agree, so the offset here may be replaced when the source's changes.
    IN_SYNC,
    /// Someone may have committed the offset here.
    KEEP;

    /// @param target the source's offset, but not beyond the end of what is mirrored
    /// @param local the offset here, if there is one
    /// @param lastSynced the offset at which both sides last agreed; null after a failover
    /// @param isPromoted whether applications are expected to use the topic here
    static OffsetCopy decide(
            long target, @Nullable OffsetAndMetadata local, @Nullable Long lastSynced, boolean isPromoted) {
        if (local == null) return isPromoted ? KEEP : COMMIT;
        // Consumers commit with a leader epoch, and a link never does.
        if (local.leaderEpoch().isPresent()) return KEEP;
        if (local.offset() == target) return IN_SYNC;
        if (lastSynced != null) return local.offset() == lastSynced ? COMMIT : KEEP;
        return !isPromoted && target > local.offset() ? COMMIT : KEEP;
    }
}
