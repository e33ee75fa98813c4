package io.chronik.tiers.backup.verify;

import java.util.List;

/// What reading a backup has found.
///
/// @param point the key of the backup point
/// @param recoveryPointMs -1 if some partition has never been copied completely
/// @param records including transaction markers and aborted records
/// @param problems one for each object that a restore could not use
/// @param notes what a restore would lack although nothing is damaged, and what was not checked
public record BackupVerification(
        boolean intact,
        String url,
        String point,
        String clusterId,
        long recoveryPointMs,
        int partitions,
        long segments,
        long records,
        long sizeBytes,
        List<Problem> problems,
        List<String> notes) {
    public enum Kind {
        MISSING,
        DAMAGED,
        /// The store did not deliver the object, which may be intact.
        UNREADABLE
    }

    /// @param object its URL. If that is a manifest, `reason` may name one of its pages.
    public record Problem(Kind kind, String topic, int partition, String object, String reason) {}
}
