package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.BalancingCommand;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance.Move;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.partitions.PreferredLeaderBalancer;
import io.chronik.metadata.controller.partitions.Racks;
import io.chronik.metadata.controller.partitions.ReplicaTargets;
import io.chronik.metadata.controller.partitions.TopicResizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// One step of the pending changes of replication factors. What is left follows from the image, so nothing is kept
/// between steps.
final class Resizes {
    private final ClusterImage image;
    private final DiskUsage disks;
    private final BalancerSettings settings;
    private final RunningMoves moves;
    private final ReplicaTargets targets;
    private final Racks racks;
    private final int takerCount;
    private final List<Command> commands = new ArrayList<>();
    private boolean pending;
    private int waitingMoves;
    private long waitingBytes;

    private Resizes(ClusterImage image, DiskUsage disks, BalancerSettings settings, RunningMoves moves) {
        this.image = image;
        this.disks = disks;
        this.settings = settings;
        this.moves = moves;
        this.targets = new ReplicaTargets(image);
        this.racks = new Racks(image);
        this.takerCount = Obstacles.takers(image).size();
    }

    /// Starts as many reassignments in `moves` as there is room for.
    static Resizes step(ClusterImage image, DiskUsage disks, BalancerSettings settings, RunningMoves moves) {
        Resizes step = new Resizes(image, disks, settings, moves);
        new TreeMap<>(image.balancing().replicationFactors()).forEach(step::advance);
        return step;
    }

    /// An operator who cancels one of the topic's reassignments ends the whole change.
    private void advance(Uuid topicId, int factor) {
        Optional<TopicImage> topic = image.topic(topicId);
        boolean cancelled = moves.overridden().stream()
                .anyMatch(move -> move.isResize() && move.key().topicId().equals(topicId));
        if (topic.isEmpty() || cancelled) {
            commands.add(new BalancingCommand.EndResize(topicId));
        } else if (topic.get().partitions().stream().allMatch(state -> hasFactor(state, factor))) {
            commands.addAll(PreferredLeaderBalancer.electNow(image, List.of(topic.get()), Integer.MAX_VALUE));
            commands.add(new BalancingCommand.EndResize(topicId));
        } else {
            pending = true;
            startMoves(topic.get(), factor);
        }
    }

    private static boolean hasFactor(PartitionImage state, int factor) {
        return !state.moving() && state.replicas().size() == factor;
    }

    private void startMoves(TopicImage topic, int factor) {
        TopicResizer resizer = new TopicResizer(topic, targets);
        int index = 0;
        for (PartitionImage state : topic.partitions()) {
            PartitionKey key = new PartitionKey(topic.id(), index++);
            if (state.moving() || state.replicas().size() == factor) continue;
            long sizeBytes = disks.sizeBytes(key, state.replicas());
            int addedCount = Math.max(0, factor - state.replicas().size());
            boolean started = (addedCount == 0 || factor <= takerCount)
                    && moves.hasRoom(settings)
                    && start(new Move(key, state.replicas(), resizer.resized(state, factor), sizeBytes), state);
            if (started) continue;
            waitingMoves++;
            waitingBytes += addedCount * sizeBytes;
        }
    }

    /// A move waits if it would leave out a rack only because that rack's nodes are down, or its replica is not in
    /// sync.
    private boolean start(Move move, PartitionImage state) {
        boolean grows = !move.added().isEmpty();
        boolean awaitsRack = image.nodes().values().stream()
                .filter(node -> !node.draining())
                .filter(node -> grows
                        ? !node.mayLead()
                        : state.replicas().contains(node.id()) && !state.isr().contains(node.id()))
                .anyMatch(node -> racks.wouldSpread(move.to(), node.id()));
        return !awaitsRack && moves.start(move, state);
    }

    /// Whether a change goes on after this step.
    boolean isPending() {
        return pending;
    }

    /// The commands that end changes.
    List<Command> commands() {
        return commands;
    }

    int waitingMoves() {
        return waitingMoves;
    }

    long waitingBytes() {
        return waitingBytes;
    }
}
