package io.chronik.admin.restore;

import java.util.List;
import java.util.Optional;

/// What was restored from backups. A time is -1 if there is none, and `notes` are sentences for the operator.
///
/// @param cluster present if the whole cluster was restored
/// @param topics by name
public record RestoreReport(Optional<Cluster> cluster, List<Topic> topics) {
    /// @param recoveryPointMs everything that was committed at this time was restored
    public record Cluster(
            String url, String sourceClusterId, long recoveryPointMs, long restoredMs, List<String> notes) {}

    /// @param sourceName the topic's name in the backup
    /// @param backupMs when the backup point was taken
    public record Topic(
            String name,
            String id,
            String sourceName,
            String url,
            long backupMs,
            long restoredMs,
            List<Partition> partitions,
            List<String> notes) {}

    /// @param endOffset the first offset that was not restored. It is given to a new record.
    /// @param loading whether the partition has no leader until it is downloaded
    public record Partition(
            int partition,
            long startOffset,
            long endOffset,
            long recoveryPointMs,
            boolean loading,
            List<CutTransaction> cutTransactions) {}

    /// A transaction without a marker in the restored offsets. It is aborted in this partition.
    public record CutTransaction(long producerId, long firstOffset) {}
}
