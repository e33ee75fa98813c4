package io.chronik.protocol.trash;

import java.util.List;
import java.util.Optional;

/// The responses to the [TrashRequest]s.
public sealed interface TrashResponse {
    /// `disabledReason` says why deleted topics do not go to the trash, if they do not.
    record TrashStatus(long retentionMs, Optional<String> disabledReason) implements TrashResponse {}

    /// @param topics the most recently deleted first
    /// @param missingNodes the nodes that did not report their sizes
    record TrashContents(TrashStatus status, List<TrashEntry> topics, List<Integer> missingNodes)
            implements TrashResponse {}

    /// `warnings` say what is missing or unavailable.
    record RestoredTopic(String topic, String id, int partitions, long sizeBytes, List<String> warnings)
            implements TrashResponse {}

    record PurgedTopics(List<PurgedTopic> topics) implements TrashResponse {}

    record PurgedTopic(String topic, String id) {}

    /// @param sizeBytes one copy of each partition
    /// @param replicatedBytes all copies
    /// @param lostPartitions how many partitions have no in-sync replica left
    record TrashEntry(
            String topic,
            String id,
            int partitions,
            long sizeBytes,
            long replicatedBytes,
            long deletedMs,
            long expiresMs,
            int lostPartitions) {}
}
