package io.chronik.admin.backup;

import java.util.List;
import java.util.Optional;

/// What the store holds of a cluster. Times are milliseconds since the epoch, and -1 if there is none.
///
/// @param nowMs the clock of whoever reports this
/// @param recoveryPointMs a restore has everything that was committed at this time
/// @param pointMs when the newest backup point was written
/// @param intervalMs how old the recovery point may be, or -1 if the status comes from the store
/// @param secrets `encrypted`, `omitted` (the cluster has no key), or `none`
/// @param oldest the few partitions whose copy is the oldest, if there are `problems`
/// @param running whether the controller is working on a [BackupRequest.StartBackup]
/// @param keptMs the recovery point of the last point that this controller has made on request, and marked as kept.
///     Absent if the status comes from the store, or through a node of an earlier release.
/// @param objectIssues what the leaders have found, or are working on. `problems` has their sentences.
public record BackupStatus(
        String url,
        String clusterId,
        long nowMs,
        long recoveryPointMs,
        long pointMs,
        long intervalMs,
        int points,
        int topics,
        int partitions,
        long sizeBytes,
        String secrets,
        List<Partition> oldest,
        boolean running,
        Optional<Long> keptMs,
        List<String> problems,
        List<ObjectIssue> objectIssues) {
    /// @param completeMs the copy has everything that was committed at this time
    public record Partition(String topic, int partition, long completeMs) {}
}
