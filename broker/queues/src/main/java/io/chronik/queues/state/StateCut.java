package io.chronik.queues.state;

import io.chronik.api.history.Fate;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.metadata.recovery.Loss;
import io.chronik.queues.partition.stored.StoredRange;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.share.ShareGroupOffset;
import org.apache.kafka.server.share.persister.PersisterStateBatch;

/// Cuts a share partition's state where its log has lost records. The log gives their offsets to new records, which a
/// state that calls those offsets finished would skip. Pure.
final class StateCut {
    private StateCut() {}

    /// The end of the offsets that `state` says anything about.
    static long reachedOffset(ShareGroupOffset state) {
        return state.stateBatches().isEmpty()
                ? state.startOffset()
                : Math.max(state.startOffset(), state.stateBatches().getLast().lastOffset() + 1);
    }

    /// How far `state` is about the records of a new leader's log.
    static long validEnd(ShareGroupOffset state, ReadHistory history, LogFacts log) {
        long reached = reachedOffset(state);
        // With `chronik.durability=page-cache`, a log can lose records without an unclean election.
        boolean mayHaveDiverged = history.isOf(state) || log.uncleanEpoch() > state.leaderEpoch();
        if (!mayHaveDiverged || reached <= 0) return reached;
        List<LogPosition> positions =
                history.isOf(state) ? history.positionsUpTo(reached, log) : List.of(positionOf(state, history, log));
        long end = positions.stream()
                .mapToLong(position -> validEnd(position, log))
                .max()
                .orElseThrow();
        // The epochs of a tiered log may begin after the election.
        return Math.min(
                end, recordedEnd(state, history, log.topicId(), log.leader().partition(), log.losses()));
    }

    private static long validEnd(LogPosition position, LogFacts log) {
        return switch (Fate.of(position, log)) {
            // The share partition finishes removed records when it finds them missing.
            case Fate.Continues _, Fate.Removed _ -> position.offset();
            case Fate.Diverged(LogPosition at) -> at.offset();
            case Fate.Renamed _, Fate.OtherTopic _ ->
                throw new IllegalStateException("a share partition's state is stored under its topic's id");
        };
    }

    /// Like [#validEnd], but from the metadata alone, so that lag and holds are right before a leader has read the
    /// state.
    static long recordedEnd(
            ShareGroupOffset state, ReadHistory history, Uuid topicId, int partition, List<Loss> losses) {
        if (losses.isEmpty() || reachedOffset(state) <= 0) return reachedOffset(state);
        LogFacts log = LogFacts.ofLosses(topicId, partition, losses);
        return validEnd(positionOf(state, history, log), log);
    }

    private static LogPosition positionOf(ShareGroupOffset state, ReadHistory history, LogFacts log) {
        return isUnread(state, history)
                ? log.positionAtTime(reachedOffset(state), state.createTimestamp())
                : log.positionInEpoch(reachedOffset(state), state.leaderEpoch());
    }

    /// After a reset, a state has no leader epoch.
    private static boolean isUnread(ShareGroupOffset state, ReadHistory history) {
        return state.leaderEpoch() <= 0 && !history.isOf(state);
    }

    static ShareGroupOffset before(ShareGroupOffset state, long endOffset) {
        if (endOffset >= reachedOffset(state)) return state;
        List<PersisterStateBatch> kept = state.stateBatches().stream()
                .filter(range -> range.firstOffset() < endOffset)
                .map(range -> new PersisterStateBatch(
                        range.firstOffset(),
                        Math.min(range.lastOffset(), endOffset - 1),
                        range.deliveryState(),
                        range.deliveryCount()))
                .toList();
        long finished = kept.stream()
                .filter(range -> range.deliveryState() == StoredRange.ACKNOWLEDGED
                        || range.deliveryState() == StoredRange.ARCHIVED)
                .mapToLong(range -> range.lastOffset() - range.firstOffset() + 1)
                .sum();
        return state.builderSupplier()
                .setStartOffset(Math.min(state.startOffset(), endOffset))
                .setStateBatches(kept)
                .setDeliveryCompleteCount((int) Math.min(finished, Integer.MAX_VALUE))
                .build();
    }
}
