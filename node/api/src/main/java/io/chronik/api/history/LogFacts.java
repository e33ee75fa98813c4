package io.chronik.api.history;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.recovery.Loss;
import io.chronik.metadata.recovery.Losses;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// What the leader and the metadata know about a partition's log. It can be sent as JSON.
///
/// @param formerIds the ids that the topic had before it was undeleted under another name
/// @param uncleanEpoch the leader epoch of the last unclean election or recovery, or -1
/// @param restoredEndOffset where the log ended when it was restored from a backup
/// @param losses the partition's unclean elections and skips, oldest first
public record LogFacts(
        Uuid topicId,
        String topic,
        List<Uuid> formerIds,
        LeaderState leader,
        int uncleanEpoch,
        Optional<Long> restoredEndOffset,
        List<Loss> losses) {

    /// `topic` is from `image`, and has the partition.
    public static LogFacts of(ClusterImage image, TopicImage topic, LeaderState leader) {
        PartitionImage partition = topic.partitions().get(leader.partition());
        return new LogFacts(
                topic.id(),
                topic.name(),
                image.trash().formerIds(topic.id()),
                leader,
                partition.uncleanEpoch(),
                Optional.of(image.tiers().restores().endOffset(topic.id(), leader.partition()))
                        .filter(end -> end != Long.MAX_VALUE),
                image.recovery().losses().of(topic.id(), leader.partition()));
    }

    /// The facts without the epochs of records that are only in the object store, so it never waits. Empty unless
    /// `replica` leads.
    public static Optional<LogFacts> ofLocalLog(ClusterImage image, ReadOnlyReplica replica) {
        PartitionView view = replica.view();
        TopicIdPartition id = replica.id();
        return image.topic(id.topicId())
                .filter(_ -> view.leading() && image.partition(id).isPresent())
                .map(topic -> of(image, topic, LeaderState.ofLocalLog(id.partition(), view)));
    }

    /// The facts from a partition's recorded losses alone, for a follower that cannot wait for the leader. They show
    /// where history has diverged, and no other records count as missing.
    public static LogFacts ofLosses(Uuid topicId, int partition, List<Loss> losses) {
        List<LeaderState.EpochStart> epochs = new ArrayList<>(List.of(new LeaderState.EpochStart(0, 0)));
        for (Loss loss : losses) {
            if (loss.cause() != Loss.Cause.UNCLEAN_ELECTION || loss.isUnreported()) continue;
            epochs.removeIf(start -> start.offset() >= loss.toOffset());
            epochs.add(new LeaderState.EpochStart(loss.leaderEpoch(), loss.toOffset()));
        }
        long end = Long.MAX_VALUE;
        var leader = new LeaderState(
                partition, Integer.MAX_VALUE, 0, end, end, 0, -1, Optional.empty(), epochs, Optional.empty());
        return new LogFacts(topicId, "", List.of(), leader, PartitionImage.NEVER, Optional.empty(), losses);
    }

    /// The position of a follower that has the records of this log below `offset`.
    public LogPosition positionAt(long offset) {
        return new LogPosition(topicId, leader.partition(), offset, leader.epochAt(offset - 1));
    }

    /// The position for a follower that knows only in which leader epoch it has read up to `offset`. As with Kafka's
    /// consumers, it does not notice an elected replica's records that were never committed before.
    public LogPosition positionInEpoch(long offset, int leaderEpoch) {
        int epoch = LogPosition.NO_EPOCH;
        for (LeaderState.EpochStart start : leader.epochs()) {
            if (start.epoch() <= leaderEpoch && start.offset() < offset) epoch = start.epoch();
        }
        // The log lacks the epoch of such an election, so the follower has read a history that a later one replaced.
        boolean isOfOtherBranch = electionsAfter(epoch).stream()
                .anyMatch(election -> election.leaderEpoch() <= leaderEpoch && election.toOffset() < offset);
        return new LogPosition(topicId, leader.partition(), offset, epoch < 0 || isOfOtherBranch ? leaderEpoch : epoch);
    }

    /// The position for a follower that knows only when it has stored `offset`.
    public LogPosition positionAtTime(long offset, long storedMs) {
        return positionInEpoch(
                offset,
                electionsAfter(-1).stream()
                        .filter(election -> election.timeMs() > storedMs)
                        .findFirst()
                        .map(election -> election.leaderEpoch() - 1)
                        .orElse(leader.leaderEpoch()));
    }

    List<Loss> electionsAfter(int leaderEpoch) {
        Stream<Loss> own = leader.uncleanStart().stream()
                .map(start -> new Loss(
                        Loss.Cause.UNCLEAN_ELECTION,
                        0,
                        start.timeMs(),
                        topicId,
                        leader.partition(),
                        leader.leaderEpoch(),
                        start.highWatermark(),
                        start.endOffset()));
        Stream<Loss> recorded = losses.stream()
                .filter(loss -> !loss.isUnreported()
                        || leader.uncleanStart().isEmpty()
                        || loss.leaderEpoch() != leader.leaderEpoch());
        return Stream.concat(recorded, own)
                .filter(loss -> loss.cause() == Loss.Cause.UNCLEAN_ELECTION && loss.leaderEpoch() > leaderEpoch)
                .toList();
    }

    /// What a follower has seen once it has handled its [Fate] in this log.
    public Seen seen() {
        return new Seen(topic, leader.startOffset(), leader.purgedEnd(), Losses.count(losses));
    }
}
