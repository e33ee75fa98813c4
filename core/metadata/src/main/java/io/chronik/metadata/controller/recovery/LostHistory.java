package io.chronik.metadata.controller.recovery;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.recovery.Loss;
import io.chronik.metadata.recovery.Loss.Cause;
import io.chronik.metadata.recovery.Losses;
import io.chronik.metadata.recovery.RecoveryImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;

/// Records and lists the events that lose history. Whatever was ahead of a log learns of them here
/// (`docs/design/history.md`). Pure.
public final class LostHistory {
    /// For each loss. It is more than a cluster assigns between two backups or imports.
    public static final int SKIPPED_SCHEMA_IDS = 100_000;

    private LostHistory() {}

    /// Oldest first. Of restores and recoveries, the metadata has only the last.
    public static List<Loss> all(ClusterImage image) {
        RecoveryImage recovery = image.recovery();
        List<Loss> all = new ArrayList<>(recovery.losses().all().toList());
        unrecordedRestore(image).ifPresent(all::add);
        if (recovery.generation() > 0)
            all.add(Loss.ofCluster(Cause.RECOVERY, recovery.generation(), recovery.timeMs()));
        all.sort(Comparator.comparingLong(Loss::timeMs));
        return all;
    }

    /// A restore by an earlier release, or at an earlier metadata version.
    private static Optional<Loss> unrecordedRestore(ClusterImage image) {
        return image.tiers()
                .restores()
                .cluster()
                .filter(_ ->
                        image.recovery().losses().ofCluster().stream().noneMatch(loss -> loss.cause() == Cause.RESTORE))
                .map(restore -> Loss.ofCluster(Cause.RESTORE, 1, restore.startedMs()));
    }

    /// How many events may have lost schemas whose ids are in records. It never falls, not even in a restore.
    public static int count(ClusterImage image) {
        Losses losses = image.recovery().losses();
        int ofRegistry = image.topic(InternalTopics.SCHEMAS)
                .map(topic -> Losses.count(losses.of(topic.id(), 0)))
                .orElse(0);
        return image.recovery().generation()
                + Losses.count(losses.ofCluster())
                + (unrecordedRestore(image).isPresent() ? 1 : 0)
                + ofRegistry;
    }

    /// What `image` lacks of the record of a restore from `backup`. Groups in the backup may not have heard of its
    /// topics' losses yet.
    public static List<Command> ofRestore(ClusterImage image, ClusterImage backup, long nowMs) {
        Losses known = image.recovery().losses();
        if (!isRecorded(image) || !known.ofCluster().isEmpty()) return List.of();
        Stream<Loss> ofTopics = backup.recovery()
                .losses()
                .all()
                .filter(loss -> backup.topic(loss.topicId())
                        .filter(topic -> !InternalTopics.contains(topic.name()))
                        .isPresent())
                .filter(loss -> !known.of(loss.topicId(), loss.partition()).contains(loss));
        return Stream.concat(ofTopics, Stream.of(Loss.ofCluster(Cause.RESTORE, count(backup) + 1, nowMs)))
                .<Command>map(RecoveryCommand.RecordLoss::new)
                .toList();
    }

    public static boolean isRecorded(ClusterImage image) {
        return MetadataVersions.finalized(image) >= MetadataVersions.LOST_HISTORY;
    }

    public static List<Command> ofForcedPromotion(ClusterImage image, long nowMs) {
        int number = Losses.count(image.recovery().losses().ofCluster()) + 1;
        return isRecorded(image)
                ? List.of(new RecoveryCommand.RecordLoss(Loss.ofCluster(Cause.FORCED_PROMOTION, number, nowMs)))
                : List.of();
    }

    /// Gives `loss` its number. A repeated report changes nothing.
    public static List<Command> ofPartition(ClusterImage image, Loss loss) {
        List<Loss> known = image.recovery().losses().of(loss.topicId(), loss.partition());
        if (!isRecorded(image)
                || image.partition(new TopicIdPartition(loss.topicId(), loss.partition(), null))
                        .isEmpty()
                || known.stream().anyMatch(other -> isSameEvent(other, loss))) return List.of();
        return List.of(new RecoveryCommand.RecordLoss(new Loss(
                loss.cause(),
                Losses.count(known) + 1,
                loss.timeMs(),
                loss.topicId(),
                loss.partition(),
                loss.leaderEpoch(),
                loss.fromOffset(),
                loss.toOffset())));
    }

    private static boolean isSameEvent(Loss one, Loss other) {
        return one.cause() == other.cause()
                && one.leaderEpoch() == other.leaderEpoch()
                && (one.cause() == Cause.UNCLEAN_ELECTION || one.timeMs() == other.timeMs());
    }
}
