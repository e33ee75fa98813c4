package io.chronik.queues.redrive;

import io.chronik.api.history.Fate;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.recovery.Loss;
import io.chronik.queues.partition.stored.LetterId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// What has become of the dead-letter partitions that the ledger's pages are about. It serves one request.
final class LetterLogs {
    private final ClusterImage image;
    private final Function<TopicIdPartition, Optional<LogFacts>> leaders;
    private final Map<TopicIdPartition, Optional<LogFacts>> asked = new HashMap<>();

    /// @param leaders may block
    LetterLogs(ClusterImage image, Function<TopicIdPartition, Optional<LogFacts>> leaders) {
        this.image = image;
        this.leaders = leaders;
    }

    ClusterImage image() {
        return image;
    }

    /// The ids that the topic had before it was undeleted under another name. Pages keep those.
    List<Uuid> formerIds(LetterId letter) {
        return image.trash().formerIds(letter.topicId());
    }

    /// [LedgerPage#NO_EPOCH] while the partition does not exist, or an older release may have to read the page.
    int leaderEpoch(LetterId letter) {
        return image.partition(partitionOf(image, letter))
                .filter(_ -> LostHistory.isRecorded(image))
                .map(PartitionImage::leaderEpoch)
                .orElse(LedgerPage.NO_EPOCH);
    }

    /// Whether the partition has had an election since the page was checked.
    boolean isInDoubt(LetterId start, LedgerPage page) {
        return leaderEpoch(start) > epochOf(start, page);
    }

    /// Whether that was an unclean one, so that its offsets may have other letters.
    boolean mayHaveOtherLetters(LetterId start, LedgerPage page) {
        return isInDoubt(start, page) && uncleanEpoch(image, start) > epochOf(start, page);
    }

    static int uncleanEpoch(ClusterImage image, LetterId letter) {
        return image.partition(partitionOf(image, letter))
                .map(PartitionImage::uncleanEpoch)
                .orElse(PartitionImage.NEVER);
    }

    /// The page without the states of letters that their partition has lost, and with the epoch in which that is
    /// true. Empty if it can stay as it is, or the leader does not respond.
    Optional<LedgerPage> followed(LetterId start, LedgerPage page) {
        if (!isInDoubt(start, page)) {
            return page.letterEpoch() == LedgerPage.NO_EPOCH && leaderEpoch(start) != LedgerPage.NO_EPOCH
                    ? Optional.of(page.before(LedgerPage.LETTERS, leaderEpoch(start)))
                    : Optional.empty();
        }
        return asked.computeIfAbsent(partitionOf(image, start), leaders).map(log -> {
            LogPosition position = log.positionInEpoch(start.offset() + page.usedCount(), epochOf(start, page));
            long endOffset = switch (Fate.of(position, log)) {
                case Fate.Continues _, Fate.Removed _, Fate.Renamed _ -> position.offset();
                case Fate.Diverged(LogPosition at) -> at.offset();
                case Fate.OtherTopic _ -> 0;
            };
            return page.before(
                    Math.clamp(endOffset - start.offset(), 0, LedgerPage.LETTERS),
                    log.leader().leaderEpoch());
        });
    }

    /// Whether each leader that was asked has responded.
    boolean hasAllAnswers() {
        return asked.values().stream().allMatch(Optional::isPresent);
    }

    /// A page without an epoch was written before any election could be recorded.
    private int epochOf(LetterId start, LedgerPage page) {
        if (page.letterEpoch() != LedgerPage.NO_EPOCH) return page.letterEpoch();
        return image.recovery().losses().of(partitionOf(image, start).topicId(), start.partition()).stream()
                .filter(loss -> loss.cause() == Loss.Cause.UNCLEAN_ELECTION)
                .findFirst()
                .map(loss -> loss.leaderEpoch() - 1)
                .orElseGet(() -> leaderEpoch(start));
    }

    private static TopicIdPartition partitionOf(ClusterImage image, LetterId letter) {
        return new TopicIdPartition(image.trash().currentId(letter.topicId()), letter.partition(), null);
    }
}
