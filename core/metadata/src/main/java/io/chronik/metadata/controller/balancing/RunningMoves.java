package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.Rebalance.Move;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.controller.partitions.AlterReassignments;
import io.chronik.metadata.controller.partitions.Reassignments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The balancer's reassignments during one decision: it accounts for those that have ended, and starts and reverts
/// others. The commands for that collect here.
final class RunningMoves {
    /// All moves share the throttle, so more of them finish no sooner, while each new replica also takes the
    /// partition's live traffic. A move therefore starts only if the others can finish in this time.
    private static final int BACKLOG_SECONDS = 1;

    /// Bounds the changes that need no copy, such as reorders.
    private static final int MAX_COMMANDS = 1_000;

    private final ClusterImage image;
    private final List<Move> running = new ArrayList<>();
    private final List<Move> overridden = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private final Map<PartitionKey, List<Integer>> assigned = new HashMap<>();
    private int doneMoves;
    private long doneBytes;

    RunningMoves(ClusterImage image) {
        this.image = image;
        Rebalance rebalance = image.balancing().rebalance();
        if (image.balancing().isActive()) {
            doneMoves = rebalance.progress().doneMoves();
            doneBytes = rebalance.progress().doneBytes();
        }
        for (Move move : rebalance.moves()) move.key().in(image).ifPresent(state -> account(move, state));
    }

    private void account(Move move, PartitionImage state) {
        if (!Reassignments.target(state).equals(move.to())) overridden.add(move);
        else if (state.moving()) running.add(move);
        else countAsDone(move);
    }

    private void countAsDone(Move move) {
        doneMoves++;
        doneBytes += move.copiedBytes();
    }

    boolean hasRoom(BalancerSettings settings) {
        return running.size() < settings.maxMoves()
                && commands.size() < MAX_COMMANDS
                && runningBytes() / BACKLOG_SECONDS < settings.throttleBytesPerSecond();
    }

    /// Starts `move` on a partition that has its `from` replicas. Returns false if a replica that stays is not in
    /// sync, because the move could not complete then.
    boolean start(Move move, PartitionImage state) {
        boolean canComplete = state.hasLeader()
                && state.isr().containsAll(Reassignments.without(move.to(), move.added()))
                && takeReplicas(move.added());
        Optional<PartitionImage> next = canComplete ? assign(move.key(), state, move.to()) : Optional.empty();
        if (next.isEmpty()) return false;
        if (next.get().moving()) running.add(move);
        else if (!move.isReorder()) countAsDone(move);
        return true;
    }

    /// A copy to a node that is down would hold up the other moves, and removing that node would cost the partition a
    /// replica. Returns whether there was one.
    boolean revertStranded() {
        return revert(move -> !takeReplicas(move.added()));
    }

    /// A move cannot complete while a replica that stays is down. It is kept through a restart of that node, but must
    /// not hold up the moves off a filling disk. Returns whether there was one.
    boolean revertStalled() {
        return revert(move -> move.to().stream()
                .anyMatch(node -> image.node(node).filter(NodeImage::mayLead).isEmpty()));
    }

    /// Gives the partitions of the `chosen` moves their original replicas back, if one of those can lead.
    boolean revert(Predicate<Move> chosen) {
        return running.removeIf(move -> chosen.test(move)
                && assign(move.key(), move.key().in(image).orElseThrow(), move.from())
                        .isPresent());
    }

    private boolean takeReplicas(List<Integer> nodes) {
        return nodes.stream()
                .allMatch(node ->
                        image.node(node).filter(NodeImage::takesReplicas).isPresent());
    }

    private Optional<PartitionImage> assign(PartitionKey key, PartitionImage state, List<Integer> replicas) {
        Optional<PartitionImage> next = AlterReassignments.begin(image, state, replicas);
        next.ifPresent(begun -> {
            commands.add(new Command.AssignPartition(key.topicId(), key.partition(), begun));
            assigned.put(key, replicas);
        });
        return next;
    }

    List<Move> running() {
        return running;
    }

    /// The moves that somebody else has cancelled or redirected.
    List<Move> overridden() {
        return overridden;
    }

    /// The replicas that partitions get in this decision.
    Map<PartitionKey, List<Integer>> assigned() {
        return assigned;
    }

    List<Command> commands() {
        return commands;
    }

    /// `waitingMoves` with `waitingBytes` have not started yet.
    Rebalance.Progress progress(int waitingMoves, long waitingBytes) {
        return new Rebalance.Progress(
                doneMoves, doneBytes, running.size() + waitingMoves, runningBytes() + waitingBytes);
    }

    private long runningBytes() {
        return running.stream().mapToLong(Move::copiedBytes).sum();
    }
}
