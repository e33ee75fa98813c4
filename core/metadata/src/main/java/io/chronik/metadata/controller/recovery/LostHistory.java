package io.chronik.metadata.controller.recovery;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.recovery.Loss;
import io.chronik.metadata.recovery.Loss.Cause;
import io.chronik.metadata.recovery.Losses;
import io.chronik.metadata.recovery.RecoveryImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// Records and lists the events that lose history. Whatever was ahead of a log learns of them here
/// (`docs/design/history.md`). Pure.
public final class LostHistory {
    private LostHistory() {}

    /// Oldest first. Of restores and recoveries, the metadata has only the last.
    public static List<Loss> all(ClusterImage image) {
        RecoveryImage recovery = image.recovery();
        List<Loss> all = new ArrayList<>(recovery.losses().all().toList());
        image.tiers()
                .restores()
                .cluster()
                .ifPresent(restore -> all.add(Loss.ofCluster(Cause.RESTORE, 1, restore.startedMs())));
        if (recovery.generation() > 0)
            all.add(Loss.ofCluster(Cause.RECOVERY, recovery.generation(), recovery.timeMs()));
        all.sort(Comparator.comparingLong(Loss::timeMs));
        return all;
    }

    /// How many events since the cluster was created or restored may have lost identifiers that this partition assigned
    /// or was to import. It never falls.
    public static int count(ClusterImage image, Uuid topicId, int partition) {
        Losses losses = image.recovery().losses();
        return image.recovery().generation()
                + Losses.count(losses.ofCluster())
                + Losses.count(losses.of(topicId, partition));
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
