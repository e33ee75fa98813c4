package io.chronik.metadata.recovery;

import java.time.Duration;
import org.apache.kafka.common.Uuid;

/// One event that may have lost acknowledged records (`docs/design/history.md`).
///
/// @param number counts the losses of the same partition, or of the whole cluster, from 1
/// @param topicId `Uuid.ZERO_UUID` if it concerns the whole cluster. The partition, epoch and offsets are then -1.
/// @param leaderEpoch the epoch that an unclean election began, or that in which a skip took place
/// @param fromOffset the first offset of a skip, or the high watermark of an unclean election's winner. All that any
///     leader has committed below that is still there.
/// @param toOffset the end of a skip, or of what the winner shares with its predecessor.
///     From there on, offsets are used again. It is
///     [#UNREPORTED] until a leader has looked at its log.
public record Loss(
        Cause cause,
        int number,
        long timeMs,
        Uuid topicId,
        int partition,
        int leaderEpoch,
        long fromOffset,
        long toOffset) {

    public static final long UNREPORTED = Long.MAX_VALUE;

    /// No coordinator or queue takes longer to hear of an election.
    private static final long HANDLED_AFTER_MS = Duration.ofDays(7).toMillis();

    public enum Cause {
        RESTORE,
        RECOVERY,
        FORCED_PROMOTION,
        /// It loses no record, but a link does not copy the schemas.
        PROMOTION,
        /// The controller has started from a copy of its data directory: a move, or the restore of a cold backup.
        COPY,
        UNCLEAN_ELECTION,
        SKIP
    }

    public static Loss ofCluster(Cause cause, int number, long timeMs) {
        return new Loss(cause, number, timeMs, Uuid.ZERO_UUID, -1, -1, -1, -1);
    }

    public boolean isOfCluster() {
        return topicId.equals(Uuid.ZERO_UUID);
    }

    public boolean isUnreported() {
        return toOffset == UNREPORTED;
    }

    public Loss numbered(int other) {
        return new Loss(cause, other, timeMs, topicId, partition, leaderEpoch, fromOffset, toOffset);
    }

    /// This election, with what a leader has found in its log.
    public Loss reported(long atMs, long committedEndOffset, long endOffset) {
        return new Loss(cause, number, atMs, topicId, partition, leaderEpoch, committedEndOffset, endOffset);
    }

    Loss in(Uuid otherTopicId) {
        return new Loss(cause, number, timeMs, otherTopicId, partition, leaderEpoch, fromOffset, toOffset);
    }

    /// This loss, standing also for an earlier one of the same cause.
    Loss absorbing(Loss earlier, long nowMs) {
        long to;
        if (cause == Cause.SKIP) to = Math.max(toOffset, earlier.toOffset);
        else to = nowMs - earlier.timeMs > HANDLED_AFTER_MS ? toOffset : Math.min(toOffset, earlier.toOffset);
        return new Loss(
                cause, number, timeMs, topicId, partition, leaderEpoch, Math.min(fromOffset, earlier.fromOffset), to);
    }
}
