package io.chronik.metadata.controller.recovery;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.Command.SetPartitionLeader.TopicElections;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.link.MirrorState;
import io.chronik.metadata.recovery.Loss;
import io.chronik.metadata.recovery.Loss.Cause;
import io.chronik.metadata.recovery.Losses;
import io.chronik.metadata.recovery.RecoveryImage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// Records and lists the events that lose history. Whatever was ahead of a log learns of them here
/// (`docs/design/history.md`). Pure.
public final class LostHistory {
    /// A migration promotes its topics one after another, which must not use up the schema ids.
    private static final long ONE_PROMOTION_MS = Duration.ofDays(1).toMillis();

    private LostHistory() {}

    /// Oldest first. Of restores and recoveries, the metadata has only the last.
    public static List<Loss> all(ClusterImage image) {
        RecoveryImage recovery = image.recovery();
        List<Loss> all = new ArrayList<>(recovery.losses().all().toList());
        all.removeIf(loss -> loss.cause() == Cause.PROMOTION || loss.cause() == Cause.COPY);
        unrecordedRestore(image).ifPresent(all::add);
        if (recovery.generation() > 0)
            all.add(Loss.ofCluster(Cause.RECOVERY, recovery.generation(), recovery.timeMs()));
        all.sort(Comparator.comparingLong(Loss::timeMs));
        return all;
    }

    /// When the cluster last became a branch of another history, or 0.
    public static long branchedMs(ClusterImage image) {
        RecoveryImage recovery = image.recovery();
        return Stream.concat(recovery.losses().ofCluster().stream(), unrecordedRestore(image).stream())
                .mapToLong(Loss::timeMs)
                .reduce(recovery.generation() > 0 ? recovery.timeMs() : 0, Math::max);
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
        if (!isRecorded(image) || known.ofCluster().stream().anyMatch(loss -> loss.cause() == Cause.RESTORE))
            return List.of();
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

    /// The commands for the mirrors of `link` that are about to accept writes.
    public static List<Command> ofPromotion(ClusterImage image, String link, boolean isForced, long nowMs) {
        boolean continuesOne = image.links().mirrorsOf(link).stream()
                .anyMatch(mirror -> mirror.state() instanceof MirrorState.Promoted earlier
                        && nowMs - earlier.timeMs() < ONE_PROMOTION_MS);
        if (!isRecorded(image) || (continuesOne && !isForced)) return List.of();
        return ofCluster(image, isForced ? Cause.FORCED_PROMOTION : Cause.PROMOTION, nowMs);
    }

    /// The commands for a controller whose data directory is a copy. Losses must be [recorded][#isRecorded].
    public static List<Command> ofCopy(ClusterImage image, long nowMs) {
        return ofCluster(image, Cause.COPY, nowMs);
    }

    private static List<Command> ofCluster(ClusterImage image, Cause cause, long nowMs) {
        int number = Losses.count(image.recovery().losses().ofCluster()) + 1;
        return List.of(new RecoveryCommand.RecordLoss(Loss.ofCluster(cause, number, nowMs)));
    }

    /// `commands`, after the record of each unclean election among them. So none is missing if its winner dies.
    public static List<Command> withElections(ClusterImage image, List<Command> commands, long nowMs) {
        List<Command> all = new ArrayList<>();
        for (Command command : commands) {
            if (!(command instanceof Command.SetPartitionLeader(List<TopicElections> topics))) continue;
            for (TopicElections topic : topics) {
                for (Command.Election election : topic.partitions()) {
                    if (election.unclean())
                        all.addAll(ofElection(
                                image, topic.topicId(), election.partition(), election.leaderEpoch(), nowMs));
                }
            }
        }
        if (all.isEmpty()) return commands;
        all.addAll(commands);
        return all;
    }

    /// The record of an unclean election, also of one that takes a topic out of the trash. It must come first.
    public static List<Command> ofElection(
            ClusterImage image, Uuid topicId, int partition, int leaderEpoch, long nowMs) {
        return ofPartition(
                image, new Loss(Cause.UNCLEAN_ELECTION, 0, nowMs, topicId, partition, leaderEpoch, 0, Loss.UNREPORTED));
    }

    /// Gives `loss` its number, or completes the record of an election. A repeated report changes nothing.
    public static List<Command> ofPartition(ClusterImage image, Loss loss) {
        List<Loss> known = image.recovery().losses().of(loss.topicId(), loss.partition());
        Optional<Loss> same =
                known.stream().filter(other -> isSameEvent(other, loss)).findFirst();
        boolean exists = image.trash().topic(loss.topicId()).isPresent()
                || image.partition(new TopicIdPartition(loss.topicId(), loss.partition(), null))
                        .isPresent();
        if (!isRecorded(image)
                || !exists
                || same.filter(other -> !other.isUnreported()).isPresent()) return List.of();
        return List.of(new RecoveryCommand.RecordLoss(
                loss.numbered(same.map(Loss::number).orElse(Losses.count(known) + 1))));
    }

    private static boolean isSameEvent(Loss one, Loss other) {
        return one.cause() == other.cause()
                && one.leaderEpoch() == other.leaderEpoch()
                && (one.cause() == Cause.UNCLEAN_ELECTION || one.timeMs() == other.timeMs());
    }
}
