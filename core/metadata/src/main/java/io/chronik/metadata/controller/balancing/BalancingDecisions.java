package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.BalancingCommand;
import io.chronik.metadata.BalancingImage;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.Rebalance.Move;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.Rebalance.Trigger;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.partitions.Reassignments;
import io.chronik.metadata.controller.partitions.ReplicaTargets;
import io.chronik.metadata.controller.partitions.TopicResizer;
import io.chronik.metadata.memory.MetadataAdmission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// The operator's requests to the balancer. Each only records what is wanted, which the [Balancer] then does, and each
/// can be repeated without further effect. A throttle of [Rebalance#CONFIGURED_THROTTLE] leaves the rate as it is.
public final class BalancingDecisions {
    private final ClusterImage image;
    private final ControllerSettings controller;
    private final EffectiveConfig configs;
    private final DiskUsage disks;

    public BalancingDecisions(
            ClusterImage image,
            ControllerSettings controller,
            ConfigCatalog catalog,
            Map<Integer, DiskReport> reports) {
        this.image = image;
        this.controller = controller;
        this.configs = controller.effective(catalog, image);
        this.disks = new DiskUsage(image, reports, BalancerSettings.of(image, configs));
    }

    /// What a rebalance would do now. Call at most one method that plans.
    public RebalancePlan plan() {
        return RebalancePlan.of(image, disks, RebalancePlan.Goals.ALL, _ -> false);
    }

    public List<Command> start(long throttleBytesPerSecond) {
        MetadataVersions.require(image, MetadataVersions.BALANCING, "Rebalancing");
        Optional<String> inactive = Obstacles.inactiveNode(image);
        if (inactive.isPresent()) throw new InvalidRequestException("Cannot rebalance: " + inactive.get() + ".");
        return List.of(begin(Trigger.OPERATOR, throttleBytesPerSecond));
    }

    /// Ends the rebalance and all changes of replication factors, and reverts the moves in progress.
    public List<Command> cancel() {
        BalancingImage balancing = image.balancing();
        if (!balancing.isActive() && !balancing.rebalance().joinPending()) return new ArrayList<>();
        RunningMoves moves = new RunningMoves(image);
        moves.revert(_ -> true);
        List<Command> commands = new ArrayList<>(moves.commands());
        new TreeSet<>(balancing.replicationFactors().keySet())
                .forEach(topicId -> commands.add(new BalancingCommand.EndResize(topicId)));
        commands.add(new BalancingCommand.SetRebalance(new Rebalance(
                false, Trigger.NONE, Rebalance.CONFIGURED_THROTTLE, moves.progress(0, 0), moves.running())));
        return commands;
    }

    /// Changes the replication factor of all `topics` or of none. The reply estimates the moves.
    public Decision<RebalancePlan> resize(Collection<String> topics, int factor, long throttleBytesPerSecond) {
        MetadataVersions.require(image, MetadataVersions.BALANCING, "Changing the replication factor");
        if (factor < 1) throw new InvalidReplicationFactorException("The replication factor must be at least 1.");
        ReplicaTargets targets = new ReplicaTargets(image);
        List<Move> moves = new ArrayList<>();
        List<Command> commands = new ArrayList<>();
        commands.add(begin(image.balancing().rebalance().trigger(), throttleBytesPerSecond));
        for (String name : new TreeSet<>(topics)) {
            TopicImage topic = image.topic(name)
                    .orElseThrow(
                            () -> new UnknownTopicOrPartitionException("The topic '" + name + "' does not exist."));
            checkFactor(topic, factor);
            moves.addAll(resizeMoves(topic, factor, targets));
            commands.add(new BalancingCommand.BeginResize(topic.id(), factor));
            // A recovery would otherwise keep restoring the former replication factor.
            if (image.recovery().replicationFactors().containsKey(topic.id())) {
                commands.add(new RecoveryCommand.EndRegrowth(topic.id()));
            }
        }
        checkRoom(moves);
        return new Decision<>(topics.isEmpty() ? List.of() : commands, new RebalancePlan(moves));
    }

    private Command begin(Trigger trigger, long throttleBytesPerSecond) {
        boolean keepsRate = throttleBytesPerSecond == Rebalance.CONFIGURED_THROTTLE;
        Rebalance before = image.balancing().rebalance();
        return new BalancingCommand.SetRebalance(new Rebalance(
                before.joinPending(),
                trigger,
                keepsRate ? before.throttleBytesPerSecond() : throttleBytesPerSecond,
                image.balancing().isActive() ? before.progress() : Rebalance.Progress.NONE,
                before.moves()));
    }

    private void checkFactor(TopicImage topic, int factor) {
        IntSummaryStatistics present = topic.partitions().stream()
                .mapToInt(state -> Reassignments.target(state).size())
                .summaryStatistics();
        int takers = Obstacles.takers(image).size();
        String what = "Topic '" + topic.name() + "' cannot have a replication factor of " + factor + ": ";
        if (factor > present.getMin() && factor > takers) {
            throw new InvalidReplicationFactorException(
                    what + "only " + takers + " node(s) are active and not draining. Add or start nodes first.");
        }
        if (factor >= present.getMax()) return;
        if (InternalTopics.contains(topic.name())) {
            throw new InvalidReplicationFactorException(what + "an internal topic can only gain replicas.");
        }
        Map<String, String> own = image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()));
        String minInSync = configs.valueIf(ConfigResource.Type.TOPIC, own, TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
        if (factor < Integer.parseInt(minInSync.strip())) {
            throw new InvalidReplicationFactorException(what + "its min.insync.replicas is " + minInSync
                    + ". Lower that too, with -c min.insync.replicas=" + factor + ".");
        }
    }

    private List<Move> resizeMoves(TopicImage topic, int factor, ReplicaTargets targets) {
        TopicResizer resizer = new TopicResizer(topic, targets);
        List<Move> moves = new ArrayList<>();
        int index = 0;
        for (PartitionImage state : topic.partitions()) {
            PartitionKey key = new PartitionKey(topic.id(), index++);
            List<Integer> from = Reassignments.target(state);
            if (from.size() == factor) continue;
            moves.add(new Move(key, from, resizer.resized(state, factor), disks.sizeBytes(key, state.replicas())));
        }
        return moves;
    }

    private void checkRoom(List<Move> moves) {
        MetadataAdmission admission = new MetadataAdmission(image, controller.memory());
        for (Move move : moves) {
            admission.admitMove(move.key().in(image).orElseThrow(), PartitionImage.fresh(move.to(), move.to()));
        }
        for (Move move : moves) move.added().forEach(node -> disks.reserve(node, move.sizeBytes()));
        for (int node : new TreeSet<>(Obstacles.takers(image))) {
            DiskReport disk = disks.of(node).orElse(null);
            if (disk == null || disks.reservedBytes(node) <= disk.usableBytes()) continue;
            throw new PolicyViolationException("The new replicas need " + (disks.reservedBytes(node) >> 20)
                    + " MiB on the disk of node " + node + ", which has only " + (disk.usableBytes() >> 20)
                    + " MiB free. Add disk space, or lower the retention first.");
        }
    }
}
