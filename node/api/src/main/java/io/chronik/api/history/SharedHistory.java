package io.chronik.api.history;

import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.metadata.controller.recovery.RecoveryPlanner;
import io.chronik.metadata.recovery.Loss;
import java.util.List;

/// Finds how far the history of a position is that of a log of the same topic. In doubt, the result is too low.
final class SharedHistory {
    private SharedHistory() {}

    /// At most the position's offset.
    static long endOffset(LogPosition position, LogFacts log) {
        LeaderState leader = log.leader();
        long offset = position.offset();
        int epoch = position.leaderEpoch();
        if (epoch == LogPosition.NO_EPOCH) return Math.min(offset, leader.highWatermark());
        if (epoch >= leader.leaderEpoch()) {
            // A leader truncates nothing. Only the restore of an older backup lowers the epoch.
            boolean isOlderLog =
                    epoch > leader.leaderEpoch() && log.restoredEndOffset().isPresent();
            return isOlderLog ? Math.min(offset, leader.startOffset()) : offset;
        }

        EpochStart shared = null;
        // A leader that is not ready has its own epoch, but too low a high watermark.
        boolean hasOwnEpoch = leader.epochAt(Long.MAX_VALUE) == leader.leaderEpoch();
        long end = hasOwnEpoch ? offset : Math.min(offset, leader.highWatermark());
        for (EpochStart start : leader.epochs()) {
            if (start.epoch() <= epoch) shared = start;
            else end = Math.min(end, firstNewOffset(start, epoch, log));
        }
        // Without an unclean election, an epoch is missing only because an older release has compacted its start away.
        boolean isOfOtherLeader = shared != null && shared.epoch() < epoch && log.uncleanEpoch() > epoch;
        return isOfOtherLeader ? Math.min(end, committedEnd(log, shared.epoch(), epoch)) : end;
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
