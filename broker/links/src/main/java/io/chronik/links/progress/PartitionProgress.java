package io.chronik.links.progress;

import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// How far one mirror partition is, as its leader sees it. End offsets are exclusive, and -1 means unknown.
///
/// @param topicId the id of the topic in this cluster
/// @param mirroredEndOffset the high watermark in this cluster
/// @param logEndOffset the end of the leader's log, including records that are not replicated yet
/// @param sourceEndOffset the high watermark at the source
/// @param sourceEndAgeMs the time since the source last reported `sourceEndOffset`
/// @param lagMs how long ago the source last had nothing that is missing here. It grows while the source is
///     unreachable.
/// @param openTransactions the transactions whose records are mirrored, but not yet their markers
/// @param tombstoneRisk whether the lag is so close to `delete.retention.ms` that the source may remove a tombstone
///     before it is copied
/// @param error why the partition is not being mirrored; empty if it is
/// @param log absent if the leader is unavailable, or runs an earlier release
public record PartitionProgress(
        Uuid topicId,
        int partition,
        int leaderId,
        State state,
        long mirroredEndOffset,
        long logEndOffset,
        long sourceEndOffset,
        long sourceEndAgeMs,
        long lagMs,
        int openTransactions,
        boolean tombstoneRisk,
        String error,
        Optional<Log> log) {

    public static final long UNKNOWN = -1;

    /// @param stableOffset the last stable offset
    /// @param hasTransactions whether the log knows a transactional producer
    public record Log(long startOffset, long stableOffset, boolean hasTransactions) {}

    public enum State {
        /// The leader has not had a response for this partition from the source yet.
        STARTING,
        MIRRORING,
        /// Something that can pass is in the way, such as an unreachable source or a full disk.
        RETRYING,
        /// The topic is paused, has failed, or is being promoted.
        STOPPED,
        /// The partition has no leader in this cluster, or the leader did not respond.
        UNAVAILABLE
    }

    public static PartitionProgress unavailable(Uuid topicId, int partition, int leaderId, String error) {
        return new PartitionProgress(
                topicId,
                partition,
                leaderId,
                State.UNAVAILABLE,
                UNKNOWN,
                UNKNOWN,
                UNKNOWN,
                UNKNOWN,
                UNKNOWN,
                0,
                false,
                error,
                Optional.empty());
    }

    /// The source's end offset was wanted fresh, and could not be looked up because of `problem`.
    public PartitionProgress withoutSourceEnd(String problem) {
        return new PartitionProgress(
                topicId,
                partition,
                leaderId,
                state,
                mirroredEndOffset,
                logEndOffset,
                UNKNOWN,
                UNKNOWN,
                lagMs,
                openTransactions,
                tombstoneRisk,
                error.isEmpty() ? problem : error,
                log);
    }

    /// The offsets that the source has and this cluster has not committed, or -1 if that is unknown.
    public long lagRecords() {
        return sourceEndOffset == UNKNOWN || mirroredEndOffset == UNKNOWN
                ? UNKNOWN
                : Math.max(0, sourceEndOffset - mirroredEndOffset);
    }

    /// Whether this cluster has committed exactly what the source had when it last reported its end offset.
    public boolean isCaughtUp() {
        return state == State.MIRRORING && mirroredEndOffset == sourceEndOffset && logEndOffset == sourceEndOffset;
    }
}
