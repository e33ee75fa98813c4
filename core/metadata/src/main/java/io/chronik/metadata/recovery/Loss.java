package io.chronik.metadata.recovery;

import org.apache.kafka.common.Uuid;

/// One event that may have lost acknowledged records (`docs/design/history.md`).
///
/// @param number counts the losses of the same partition, or of the whole cluster, from 1
/// @param topicId `Uuid.ZERO_UUID` if it concerns the whole cluster. The partition, epoch and offsets are then -1.
/// @param leaderEpoch the epoch that an unclean election began, or that in which a skip took place
/// @param fromOffset the first offset of a skip, or the high watermark of an unclean election's winner. All that any
///     leader has committed below that is still there.
/// @param toOffset the end of a skip, or of the winner's log. From there on, offsets are used again.
public record Loss(
        Cause cause,
        int number,
        long timeMs,
        Uuid topicId,
        int partition,
        int leaderEpoch,
        long fromOffset,
        long toOffset) {

    public enum Cause {
        RESTORE,
        RECOVERY,
        FORCED_PROMOTION,
        UNCLEAN_ELECTION,
        SKIP
    }

    public static Loss ofCluster(Cause cause, int number, long timeMs) {
        return new Loss(cause, number, timeMs, Uuid.ZERO_UUID, -1, -1, -1, -1);
    }

    public boolean isOfCluster() {
        return topicId.equals(Uuid.ZERO_UUID);
    }

    Loss in(Uuid otherTopicId) {
        return new Loss(cause, number, timeMs, otherTopicId, partition, leaderEpoch, fromOffset, toOffset);
    }

    /// This loss, standing also for an earlier one of the same cause.
    Loss absorbing(Loss earlier) {
        long to = cause == Cause.SKIP ? Math.max(toOffset, earlier.toOffset) : toOffset;
        return new Loss(
                cause, number, timeMs, topicId, partition, leaderEpoch, Math.min(fromOffset, earlier.fromOffset), to);
    }
}
