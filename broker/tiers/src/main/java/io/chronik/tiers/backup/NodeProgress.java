package io.chronik.tiers.backup;

import io.chronik.admin.backup.ObjectIssue;
import java.util.List;
import org.apache.kafka.common.Uuid;

/// How complete the copies of the partitions are that one node leads.
///
/// @param index of that node's metadata, which has the remote logs that `partitions` describe
/// @param nowMs that node's clock
/// @param key the fingerprint of its backup key, or empty
public record NodeProgress(
        int nodeId,
        boolean enabled,
        String key,
        long index,
        long nowMs,
        List<Copy> partitions,
        List<ObjectIssue> objectIssues) {
    /// A remote log that ends at `endOffset` has everything that was committed at `completeMs`.
    public record Copy(Uuid topicId, int partition, long endOffset, long completeMs) {}

    /// A clock that is ahead of the controller's must not hide a lag.
    NodeProgress receivedAt(long controllerMs) {
        long aheadMs = nowMs - controllerMs;
        if (aheadMs <= 0) return this;
        List<Copy> corrected = partitions.stream()
                .map(copy -> new Copy(copy.topicId, copy.partition, copy.endOffset, copy.completeMs - aheadMs))
                .toList();
        return new NodeProgress(nodeId, enabled, key, index, controllerMs, corrected, objectIssues);
    }
}
