package io.chronik.tiers.copy;

import io.chronik.metadata.tier.RemoteLog;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;

/// How far the copy of a partition that this node leads is behind its log. Times are wall-clock times, and -1 means
/// none.
///
/// @param endOffset of the committed copy
/// @param completeMs the copy has everything that was committed in the log at this time
/// @param pendingBytes in the log and not in the copy
/// @param pendingSinceMs when this leader first saw the oldest stable record that is not in the copy
/// @param dueSinceMs since when an upload has been due without one being committed
/// @param failure of the last attempt, until one succeeds
public record UploadStatus(
        TopicIdPartition partition,
        int leaderEpoch,
        RemoteLog.Mode mode,
        long endOffset,
        long completeMs,
        long pendingBytes,
        long pendingSinceMs,
        long dueSinceMs,
        Optional<String> failure) {

    UploadStatus withCompleteMs(long changed) {
        return new UploadStatus(
                partition, leaderEpoch, mode, endOffset, changed, pendingBytes, pendingSinceMs, dueSinceMs, failure);
    }
}
