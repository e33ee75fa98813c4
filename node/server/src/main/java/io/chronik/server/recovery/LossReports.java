package io.chronik.server.recovery;

import io.chronik.api.extension.Extensions;
import io.chronik.base.Tags;
import io.chronik.metadata.Command;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.recovery.Loss;
import io.chronik.partitions.LeadershipListener;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.isr.UncleanStart;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/// Has the controller record the losses of this node's partitions (`docs/design/history.md`). Thread-safe.
public record LossReports(ClusterContext cluster) implements LeadershipListener {
    private static final long RETRY_MS = 500;

    /// Loaded at the first loss.
    private static final class Recording {
        static final ControllerDecision<Loss, Boolean> DECISION = new ControllerDecision<>(
                new Extension<>(Tags.DECIDE_LOSS, "the record of lost history", Loss.class, Boolean.class),
                (loss, context) -> {
                    List<Command> commands = LostHistory.ofPartition(context.newest(), loss);
                    return new Decision<>(commands, !commands.isEmpty());
                });
    }

    public static void install(ClusterContext cluster) {
        ControllerDecision.serve(cluster, Tags.DECIDE_LOSS, () -> Recording.DECISION);
        Extensions.serve(cluster, Tags.LOSSES, () -> new LossService(cluster.metadata()::image));
        cluster.replicas().addLeadershipListener(new LossReports(cluster));
    }

    /// Blocks until `loss` is recorded, and throws an `ApiException` if that is not possible now.
    public void await(Loss loss) {
        if (LostHistory.isRecorded(cluster.metadata().image())) {
            var _ = Recording.DECISION.await(cluster.metadata(), loss);
        }
    }

    @Override
    public void onLeading(ReadOnlyReplica partition, int leaderEpoch) {
        TopicIdPartition id = partition.id();
        List<Loss> losses = cluster.metadata().image().recovery().losses().of(id.topicId(), id.partition());
        for (Loss loss : losses) {
            if (loss.isUnreported() && loss.leaderEpoch() <= leaderEpoch)
                report(partition, sharedWithEarlier(reportOf(loss, partition.view()), losses, partition.view()));
        }
    }

    /// A winner that has missed an earlier election has other records than its predecessor from there on.
    private static Loss sharedWithEarlier(Loss election, List<Loss> losses, PartitionView view) {
        int lastEpoch = view.log().epochAt(election.toOffset() - 1).orElse(Integer.MAX_VALUE);
        long endOffset = losses.stream()
                .filter(earlier -> earlier.cause() == Loss.Cause.UNCLEAN_ELECTION
                        && earlier.leaderEpoch() > lastEpoch
                        && earlier.leaderEpoch() < election.leaderEpoch())
                .mapToLong(Loss::toOffset)
                .reduce(election.toOffset(), Math::min);
        return election.reported(election.timeMs(), Math.min(election.fromOffset(), endOffset), endOffset);
    }

    /// A successor of the winner cannot know how much that had committed.
    private Loss reportOf(Loss election, PartitionView view) {
        UncleanStart own = view.uncleanStart().orElse(null);
        if (own != null && election.leaderEpoch() == view.leaderEpoch())
            return election.reported(own.timeMs(), own.highWatermark(), own.endOffset());
        long endOffset = view.log().epochs().starts().stream()
                .filter(start -> start.epoch() >= election.leaderEpoch())
                .mapToLong(start -> start.startOffset())
                .reduce(view.log().endOffset(), Math::min);
        // While the log has not grown, any higher offset that was stored up to now is of the lost records.
        long timeMs =
                endOffset == view.log().endOffset() ? cluster.node().clock().nowMs() : election.timeMs();
        return election.reported(timeMs, own == null ? 0 : Math.min(own.highWatermark(), endOffset), endOffset);
    }

    @Override
    public void onNotLeading(ReadOnlyReplica partition, int leaderEpoch) {}

    private void report(ReadOnlyReplica partition, Loss loss) {
        var _ = Recording.DECISION.submit(cluster.metadata(), loss).exceptionally(_ -> {
            var _ = partition.lane().after(RETRY_MS, () -> report(partition, loss));
            return false;
        });
    }
}
