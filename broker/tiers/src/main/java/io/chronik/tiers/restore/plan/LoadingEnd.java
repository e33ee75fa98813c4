package io.chronik.tiers.restore.plan;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.tier.RemoteLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// Ends the mode LOADING of partitions whose leaders have their records on disk. The same commit starts a new leader
/// epoch, in which the replica begins to lead. So no partition is loaded or repaired after it has served a client.
public record LoadingEnd(List<Loaded> partitions) {
    public record Loaded(Uuid topicId, int partition, int leaderEpoch) {}

    /// Skips a partition whose leader has changed since: the new one loads it again. `keepsCopies` is for a cluster
    /// with a backup of its own.
    public List<Command> commands(ClusterImage image, boolean keepsCopies) {
        List<Command> commands = new ArrayList<>();
        for (Loaded loaded : partitions) {
            RemoteLog log = image.tiers().remoteLog(loaded.topicId, loaded.partition);
            Optional<TopicImage> topic = image.topic(loaded.topicId);
            if (topic.isEmpty() || log.mode() != RemoteLog.Mode.LOADING) continue;
            PartitionImage state = topic.get().partitions().get(loaded.partition);
            if (state.leaderEpoch() != loaded.leaderEpoch) continue;
            commands.add(new TierCommand.SetRemoteLog(
                    loaded.topicId, loaded.partition, keepsCopies ? stale(log) : dropped(log)));
            var election = new Command.Election(
                    loaded.partition,
                    state.leader(),
                    List.of(state.leader()),
                    state.leaderEpoch() + 1,
                    state.partitionEpoch() + 1,
                    false);
            commands.add(new Command.SetPartitionLeader(
                    List.of(new Command.SetPartitionLeader.TopicElections(loaded.topicId, List.of(election)))));
        }
        return commands;
    }

    /// The loaded batches have new epochs and producer ids. A last epoch that matches none makes the leader replace the
    /// copy, which backup points refer to until then. They must load it too, because it may end inside a segment.
    private static RemoteLog stale(RemoteLog log) {
        return new RemoteLog(
                log.version() + 1,
                RemoteLog.Mode.BACKUP,
                log.startOffset(),
                log.endOffset(),
                -1,
                log.sizeBytes(),
                log.newestMs(),
                log.manifest(),
                log.open(),
                false,
                !log.isEmpty(),
                log.copiedMs());
    }

    private static RemoteLog dropped(RemoteLog log) {
        return new RemoteLog(
                log.version() + 1,
                RemoteLog.Mode.BACKUP,
                0,
                0,
                -1,
                0,
                -1,
                Optional.empty(),
                List.of(),
                false,
                false,
                -1);
    }
}
