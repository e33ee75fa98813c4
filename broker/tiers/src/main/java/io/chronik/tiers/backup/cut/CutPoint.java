package io.chronik.tiers.backup.cut;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.backup.point.PointDetails;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/// Decides where each partition of a backup point ends. All start where the previous point left them, and advance
/// from cut to cut.
///
/// A partition that misses a cut holds back the *dependent* ones: those with transactions, offsets, share state or
/// dead letters. Beyond a grace period, only a partition with transactions holds back, and only others that have
/// transactions: a restore moves offsets back to the restored ends, but cannot undo a commit. All others always
/// advance.
final class CutPoint {
    private final BackupPoint draft;
    private final ClusterImage image;
    private final long graceMs;
    private final List<Position> positions = new ArrayList<>();

    /// @param draft has the newest metadata, and each copy as far as it has got
    CutPoint(BackupPoint draft, @Nullable BackupPoint previous, long graceMs) {
        this.draft = draft;
        this.image = draft.image();
        this.graceMs = graceMs;
        for (TopicImage topic : image.topicsById().values()) {
            for (PartitionKey key : PartitionKey.of(topic)) positions.add(new Position(key, topic.name(), previous));
        }
    }

    /// Call it with the oldest cut first. Returns the partitions that hold others back.
    List<String> advance(PendingCut cut) {
        List<Position> behind = positions.stream()
                .filter(position -> position.completeMs < cut.timeMs)
                .toList();
        behind.forEach(position -> position.isTransactional |= cut.isTransactional(position.key, position.topic));
        List<Position> holding = behind.stream()
                .filter(position -> position.holdsOthersBack(cut))
                .toList();
        boolean isInGrace = holding.stream().anyMatch(position -> position.isInGrace(cut));
        List<String> causes = holding.stream()
                .map(position -> position.topic + "-" + position.key.index())
                .sorted()
                .toList();
        for (Position position : behind) {
            if (!causes.isEmpty() && (isInGrace ? position.isDependent() : position.isTransactional)) continue;
            Optional<PendingCut.Reached> reached = position.at(cut);
            if (reached.isPresent()) position.moveTo(reached.get(), cut.timeMs);
            else if (!position.isDependent() && !position.isInGrace(cut)) position.takeWhatIsCopied(cut);
        }
        return behind.stream().anyMatch(Position::isDependent) ? causes : List.of();
    }

    BackupPoint point() {
        ClusterImage cut = image;
        Map<Uuid, List<Long>> completeMs = new HashMap<>();
        Map<PartitionKey, PointDetails.Traits> traits = new HashMap<>();
        for (Position position : positions) {
            cut = position.key.withLog(cut, position.log);
            completeMs
                    .computeIfAbsent(position.key.topicId(), _ -> new ArrayList<>())
                    .add(position.completeMs);
            var own = new PointDetails.Traits(
                    position.isTransactional, position.log.compacted() ? position.cleanEndOffset : 0);
            if (!own.equals(PointDetails.Traits.PLAIN)) traits.put(position.key, own);
        }
        return draft.with(
                cut,
                completeMs,
                new PointDetails(
                        draft.details().nodeId(),
                        draft.details().nodeSettings(),
                        true,
                        traits,
                        draft.details().protections()));
    }

    private final class Position {
        final PartitionKey key;
        final String topic;
        RemoteLog log;
        long completeMs = BackupPoint.NEVER;
        long cleanEndOffset = Long.MAX_VALUE;
        boolean isTransactional;

        Position(PartitionKey key, String topic, @Nullable BackupPoint previous) {
            this.key = key;
            this.topic = topic;
            this.log = key.logIn(image);
            if (previous == null) return;
            PointDetails.Traits traits = previous.details().traitsOf(key);
            isTransactional = traits.isTransactional();
            long earlierMs = previous.completeMs(key.topicId(), key.index());
            if (earlierMs != BackupPoint.NEVER)
                moveTo(new PendingCut.Reached(key.logIn(previous.image()), traits.cleanEndOffset()), earlierMs);
            else if (key.in(previous.image()).isEmpty())
                atCreation().ifPresent(first -> moveTo(first, previous.timeMs()));
        }

        void moveTo(PendingCut.Reached reached, long timeMs) {
            log = reached.log();
            cleanEndOffset = reached.cleanEndOffset();
            completeMs = Math.min(timeMs, draft.timeMs());
        }

        void takeWhatIsCopied(PendingCut cut) {
            RemoteLog copied = key.logIn(image);
            if (image.topic(Topic.TRANSACTION_STATE_TOPIC_NAME).isPresent() && !cut.rulesOutTransactions(key, copied))
                return;
            // A compacted copy may lack values whose successors are beyond its end.
            if (copied.endOffset() < log.endOffset() || (copied.compacted() && !log.isEmpty())) return;
            // A transaction that is open in the copy may have been committed since the cut, before its marker was.
            long copiedMs = Math.min(
                    draft.completeMs(key.topicId(), key.index()),
                    copied.open().isEmpty() ? Long.MAX_VALUE : cut.timeMs);
            moveTo(new PendingCut.Reached(copied, Long.MAX_VALUE), Math.max(completeMs, copiedMs));
        }

        Optional<PendingCut.Reached> at(PendingCut cut) {
            if (key.in(cut.image).isEmpty()) return atCreation();
            RemoteLog then = key.logIn(cut.image);
            if (then.mode() == RemoteLog.Mode.LOADING)
                return Optional.of(new PendingCut.Reached(then, then.stableEndOffset()));
            return isTransactional && !cut.isAtomic() ? Optional.empty() : cut.reached(key);
        }

        /// A new partition starts empty, and a restored one with its copy. One from the trash may have had more.
        private Optional<PendingCut.Reached> atCreation() {
            if (image.trash().deletions().containsKey(key.topicId())) return Optional.empty();
            boolean isRestored = image.tiers().restores().endOffset(key.topicId(), key.index()) != Long.MAX_VALUE;
            RemoteLog first = isRestored ? key.logIn(image) : RemoteLog.NONE;
            return Optional.of(new PendingCut.Reached(first, first.stableEndOffset()));
        }

        /// `__transaction_state` is never restored, and no local transaction writes to a mirror.
        boolean holdsOthersBack(PendingCut cut) {
            return at(cut).isEmpty()
                    && !topic.equals(Topic.TRANSACTION_STATE_TOPIC_NAME)
                    && ((isTransactional && image.links().linkOf(key.topicId()).isEmpty()) || isInGrace(cut));
        }

        boolean isInGrace(PendingCut cut) {
            return completeMs != BackupPoint.NEVER && cut.timeMs - completeMs < graceMs;
        }

        boolean isDependent() {
            return isTransactional || MarkOrder.of(topic, image).refersToRecords();
        }
    }
}
