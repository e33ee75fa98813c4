package io.chronik.api.history;

import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.metadata.controller.recovery.RecoveryPlanner;
import io.chronik.metadata.recovery.Loss;
import java.util.List;
import org.apache.kafka.common.Uuid;

/// A place in one history of a partition. Two logs that have the same leader epoch at an offset are equal up to there,
/// apart from what was removed.
///
/// @param offset the end of the records that the follower depends on, which were committed when it read them
/// @param leaderEpoch of the record before `offset`, or [#NO_EPOCH]
public record LogPosition(Uuid topicId, int partition, long offset, int leaderEpoch) {
    public static final int NO_EPOCH = -1;

    /// The same place in a topic that has got another id.
    public LogPosition in(Uuid otherTopicId) {
        return new LogPosition(otherTopicId, partition, offset, leaderEpoch);
    }

    /// How far this position's history is that of a log of the same topic. In doubt, the result is too low.
    long sharedEnd(LogFacts log) {
        LeaderState leader = log.leader();
        if (leaderEpoch == LogPosition.NO_EPOCH) return Math.min(offset, leader.highWatermark());
        if (leaderEpoch >= leader.leaderEpoch()) {
            // A leader truncates nothing. Only the restore of an older backup lowers the epoch.
            boolean isOlderLog = leaderEpoch > leader.leaderEpoch()
                    && log.restoredEndOffset().isPresent();
            return isOlderLog ? Math.min(offset, leader.startOffset()) : offset;
        }

        EpochStart shared = null;
        // A leader that is not ready has its own epoch, but too low a high watermark.
        boolean hasOwnEpoch = leader.epochAt(Long.MAX_VALUE) == leader.leaderEpoch();
        long end = hasOwnEpoch ? offset : Math.min(offset, leader.highWatermark());
        for (EpochStart start : leader.epochs()) {
            if (start.epoch() <= leaderEpoch) shared = start;
            else end = Math.min(end, firstNewOffset(start, leaderEpoch, log));
        }
        // The epochs below the log start offset are gone, so only the record of an election there is left.
        if (shared == null)
            return log.electionsAfter(leaderEpoch).stream()
                    .mapToLong(Loss::toOffset)
                    .reduce(end, Math::min);
        // Without an unclean election, an epoch is missing only because an older release has compacted its start away.
        if (shared.epoch() == leaderEpoch || log.uncleanEpoch() <= leaderEpoch) return end;
        return Math.min(end, committedEnd(log, shared.epoch(), leaderEpoch));
    }

    /// A restore that downloads a log gives its records an epoch far above any that they had.
    private static long firstNewOffset(EpochStart start, int positionEpoch, LogFacts log) {
        if (start.epoch() - positionEpoch < RecoveryPlanner.EPOCH_SKIP / 2) return start.offset();
        long restoredEnd = log.restoredEndOffset().orElse(0L);
        for (Loss election : log.electionsAfter(positionEpoch))
            restoredEnd = Math.min(restoredEnd, election.toOffset());
        return Math.max(start.offset(), restoredEnd);
    }

    /// The log never had the position's epoch, so its records of `sharedEpoch` may go on where that began. Only those
    /// that the winners of unclean elections knew to be committed are in both histories.
    private static long committedEnd(LogFacts log, int sharedEpoch, int positionEpoch) {
        List<Loss> elections = log.electionsAfter(sharedEpoch);
        long start = log.leader().startOffset();
        if (elections.stream().noneMatch(election -> election.leaderEpoch() == log.uncleanEpoch())) return start;
        // The position's own history may have branched off before the shared epoch.
        if (elections.getFirst().leaderEpoch() <= positionEpoch) elections = log.electionsAfter(-1);
        return Math.max(
                start, elections.stream().mapToLong(Loss::fromOffset).min().orElseThrow());
    }
}
