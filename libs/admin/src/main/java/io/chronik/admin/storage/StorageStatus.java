package io.chronik.admin.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The object store of a cluster, and what each topic has in it.
///
/// @param url as the responding node has it; empty if it has no store
/// @param problems those of the store and the nodes; a topic has its own
/// @param topics those that are tiered or have a copy, by name
/// @param missingNodes the nodes that did not respond, so that the local figures of their partitions are missing
public record StorageStatus(
        Optional<String> url, List<String> problems, List<TopicStorage> topics, List<Integer> missingNodes) {

    /// The constants are spelled as users see them.
    public enum Use {
        /// The store has the older part of the log.
        tiered,
        /// The replicas have the whole log, and the store has a copy.
        backup,
        /// The topic is not tiered, but its older records are read from the backup that it was restored from.
        restored,
        /// The leaders are downloading the topic from a backup.
        loading
    }

    /// The figures are the sums of those of [PartitionStorage], except that `lagMs` is their maximum.
    ///
    /// @param problem that of the first partition that has one
    public record TopicStorage(
            String topic,
            Use use,
            int partitionCount,
            long localBytes,
            long remoteBytes,
            long pendingBytes,
            long lagMs,
            Optional<String> problem,
            List<PartitionStorage> partitions) {}

    /// @param remoteEndOffset exclusive; equal to `remoteStartOffset` if the store has nothing
    /// @param local empty if there is no leader, or it did not respond
    public record PartitionStorage(
            int partition, long remoteStartOffset, long remoteEndOffset, long remoteBytes, Optional<LocalLog> local) {}

    /// The leader's log.
    ///
    /// @param pendingBytes not uploaded yet, which includes the segment that is still being written
    /// @param lagMs for how long an upload has been due, or 0
    /// @param problem why the last upload or read failed
    public record LocalLog(long startOffset, long sizeBytes, long pendingBytes, long lagMs, Optional<String> problem) {}

    /// All problems, also those of topics and of missing nodes.
    public List<String> warnings() {
        List<String> all = new ArrayList<>(problems);
        missingNodes.forEach(node -> all.add("node " + node + " did not respond, so its local figures are missing"));
        topics.forEach(topic -> topic.problem().ifPresent(problem -> all.add(topic.topic() + ": " + problem)));
        return all;
    }
}
