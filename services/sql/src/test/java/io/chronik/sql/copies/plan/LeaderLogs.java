package io.chronik.sql.copies.plan;

import io.chronik.api.history.LeaderState;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.api.history.LogFacts;
import io.chronik.metadata.recovery.Loss;
import io.chronik.metadata.recovery.Losses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// Describes logs for tests.
public final class LeaderLogs {
    private LeaderLogs() {}

    /// A log that has lost nothing. Its leader has the last of the epochs.
    public static LeaderLog of(
            int partition, long start, long stable, long end, long sealedEnd, long cleanEnd, List<EpochStart> epochs) {
        var leader = new LeaderState(
                partition,
                epochs.getLast().epoch(),
                start,
                stable,
                end,
                sealedEnd,
                cleanEnd,
                Optional.of(0L),
                epochs,
                Optional.empty());
        return new LeaderLog(new LogFacts(Uuid.ONE_UUID, "t", List.of(), leader, -1, Optional.empty(), List.of()));
    }

    public static LeaderLog purgedTo(LeaderLog log, long purgedEnd, long compactionCount) {
        var leader = new LeaderState(
                log.partition(),
                log.leaderEpoch(),
                log.startOffset(),
                log.stableOffset(),
                log.highWatermark(),
                log.sealedEndOffset(),
                log.cleanEndOffset(),
                Optional.of(purgedEnd),
                log.facts().leader().epochs(),
                Optional.empty(),
                Optional.of(compactionCount));
        return new LeaderLog(new LogFacts(Uuid.ONE_UUID, "t", List.of(), leader, -1, Optional.empty(), List.of()));
    }

    public static LeaderLog restoredTo(LeaderLog log, Optional<Long> endOffset) {
        LogFacts facts = log.facts();
        return new LeaderLog(new LogFacts(
                facts.topicId(),
                facts.topic(),
                facts.formerIds(),
                facts.leader(),
                facts.uncleanEpoch(),
                endOffset,
                facts.losses()));
    }

    public static LeaderLog ofTopic(LeaderLog log, Uuid topicId, List<Uuid> formerIds) {
        LogFacts facts = log.facts();
        return new LeaderLog(new LogFacts(
                topicId,
                facts.topic(),
                formerIds,
                facts.leader(),
                facts.uncleanEpoch(),
                facts.restoredEndOffset(),
                facts.losses()));
    }

    public static LeaderLog skipping(LeaderLog log, long fromOffset, long toOffset) {
        LogFacts facts = log.facts();
        List<Loss> losses = new ArrayList<>(facts.losses());
        losses.add(new Loss(
                Loss.Cause.SKIP,
                Losses.count(losses) + 1,
                0,
                facts.topicId(),
                log.partition(),
                log.leaderEpoch(),
                fromOffset,
                toOffset));
        return new LeaderLog(new LogFacts(
                facts.topicId(),
                facts.topic(),
                facts.formerIds(),
                facts.leader(),
                facts.uncleanEpoch(),
                facts.restoredEndOffset(),
                losses));
    }
}
