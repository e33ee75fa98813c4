package io.chronik.tiers.copy;

import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.metadata.tier.TiersImage;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.tiers.format.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// Leaders' changes to the remote logs of their partitions. The controller accepts or rejects each by itself, and
/// accepts a repeated one again.
public record CopyCommit(List<Change> changes) {
    public static final ControllerDecision<CopyCommit, Results> DECISION = new ControllerDecision<>(
            new Extension<>(Tags.DECIDE_COPY, "tiered storage and backup", CopyCommit.class, Results.class),
            (commit, context) -> commit.decide(context.newest()));

    /// Keeps the command of a remote log within one record of the metadata log.
    static final int MAX_OPEN_TRANSACTIONS = 5_000;

    /// `log` replaces the remote log whose version is one lower.
    public record Change(Uuid topicId, int partition, int leader, int leaderEpoch, RemoteLog log) {}

    public enum Outcome {
        COMMITTED,
        /// The remote log or the topic's configs have changed.
        CONFLICT,
        NOT_LEADER,
        /// The collector may have deleted the new objects.
        OLD_GENERATION,
        INVALID
    }

    /// @param version of the remote log after the decision
    public record Result(Outcome outcome, long version) {}

    /// One for each change.
    public record Results(List<Result> results) {}

    public Decision<Results> decide(ClusterImage image) {
        MetadataVersions.require(image, MetadataVersions.TIERS, "Copying to an object store");
        TiersImage tiers = image.tiers();
        List<Command> commands = new ArrayList<>();
        List<Result> results = new ArrayList<>();
        for (Change change : changes) {
            RemoteLog current = tiers.remoteLog(change.topicId, change.partition);
            boolean isRepeated = current.equals(change.log);
            Outcome outcome = isRepeated ? Outcome.COMMITTED : check(change, current, image);
            if (outcome == Outcome.COMMITTED && !isRepeated) {
                commands.add(new TierCommand.SetRemoteLog(change.topicId, change.partition, change.log));
                if (current.mode() == RemoteLog.Mode.TIERED && change.log.mode() == RemoteLog.Mode.RESTORED)
                    commands.add(nextLeaderEpoch(change, image));
                tiers = tiers.with(change.topicId, change.partition, change.log);
            }
            results.add(new Result(outcome, (outcome == Outcome.COMMITTED ? change.log : current).version()));
        }
        return new Decision<>(commands, new Results(results));
    }

    /// A follower that fetches in the new epoch knows that tiering has ended, and deletes no more uploaded records. So
    /// the leader can rely on the log start offset that it reports.
    private static Command nextLeaderEpoch(Change change, ClusterImage image) {
        PartitionImage state =
                image.topic(change.topicId).orElseThrow().partitions().get(change.partition);
        var election = new Command.Election(
                change.partition,
                state.leader(),
                state.isr(),
                state.leaderEpoch() + 1,
                state.partitionEpoch() + 1,
                false,
                state.elr());
        return new Command.SetPartitionLeader(
                List.of(new Command.SetPartitionLeader.TopicElections(change.topicId, List.of(election))));
    }

    private static Outcome check(Change change, RemoteLog current, ClusterImage image) {
        TopicImage topic = image.topic(change.topicId).orElse(null);
        if (topic == null || !isLeader(change, topic)) return Outcome.NOT_LEADER;
        RemoteLog next = change.log;
        if (next.version() != current.version() + 1) return Outcome.CONFLICT;
        if (!isWellFormed(next) || movesBack(current, next)) return Outcome.INVALID;
        boolean isTiered = next.mode() == RemoteLog.Mode.TIERED;
        if (isTiered != (current.mode() == RemoteLog.Mode.TIERED) && isTiered != isEnabled(topic, image)) {
            return Outcome.CONFLICT;
        }
        // Since tiering was switched on again, the replicas may have deleted records that only the copy has.
        boolean endsServing = current.mode().isServed() && next.mode() == RemoteLog.Mode.BACKUP;
        if (endsServing && isEnabled(topic, image)) return Outcome.CONFLICT;
        if (next.manifest().isEmpty() || next.manifest().equals(current.manifest())) return Outcome.COMMITTED;
        return checkNew(next.manifest().get(), image.tiers());
    }

    private static boolean isLeader(Change change, TopicImage topic) {
        if (change.partition < 0 || change.partition >= topic.partitions().size()) return false;
        PartitionImage state = topic.partitions().get(change.partition);
        return state.leader() == change.leader && state.leaderEpoch() == change.leaderEpoch;
    }

    private static boolean isWellFormed(RemoteLog log) {
        return log.startOffset() >= 0
                && log.startOffset() <= log.endOffset()
                && log.isEmpty() == log.manifest().isEmpty()
                && log.open().size() <= MAX_OPEN_TRANSACTIONS;
    }

    /// Replicas delete local segments and consumers see a start offset because of a served copy.
    private static boolean movesBack(RemoteLog current, RemoteLog next) {
        return current.mode().isServed()
                && (next.startOffset() < current.startOffset() || next.endOffset() < current.endOffset());
    }

    private static boolean isEnabled(TopicImage topic, ClusterImage image) {
        return TieringConfig.isEnabled(image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic.name())));
    }

    /// All new objects of an upload have the generation of its manifest.
    private static Outcome checkNew(ObjectAddress manifest, TiersImage tiers) {
        ObjectKey key = ObjectKey.parse(manifest.key()).orElse(null);
        StoreClaim claim = tiers.claim().orElse(null);
        if (key == null || claim == null || !manifest.url().isEmpty()) return Outcome.INVALID;
        if (key.generation() > claim.generation()) return Outcome.INVALID;
        return key.generation() < claim.generation() - 1 ? Outcome.OLD_GENERATION : Outcome.COMMITTED;
    }
}
