package io.chronik.metadata.controller.balancing;

import static java.util.Objects.requireNonNull;

import io.chronik.metadata.BalancingCommand;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.Rebalance.Move;
import io.chronik.metadata.Rebalance.Trigger;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.partitions.PreferredLeaderBalancer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs rebalances and changes of replication factors for one term of the controller, a step at a time. Its calls must
/// not overlap.
///
///     NONE --a disk fills--> DISK --its plan has run--> NONE
///     NONE, DISK --a node has joined--> JOIN --a new plan is empty--> NONE
///     any --request--> OPERATOR --a new plan is empty--> NONE
///
/// An imbalance alone starts nothing. The metadata has the trigger and the moves in progress. The rest of the plan is
/// only here, because a new controller gets an equivalent one by planning again.
public final class Balancer {
    /// The least time between two plans for filling disks.
    private static final long RELIEF_INTERVAL_MS = 60_000;

    /// The time after which the disk reports reflect a change.
    private static final long REPORTS_MS = 5_000;

    private static final int MAX_ELECTIONS = 1_000;

    private record Member(int id, long epoch, NodeImage.State state, boolean draining) {}

    private final ControllerSettings controller;
    private final ConfigCatalog catalog;
    private final Deque<Move> waiting = new ArrayDeque<>();
    private boolean planEqualizes;
    private Set<Member> members = Set.of();
    private long membersChangedMs;
    private long lastMovingMs = Long.MIN_VALUE / 2;
    private long nextReliefMs = Long.MIN_VALUE;
    private Trigger lastTrigger = Trigger.NONE;
    private @Nullable ManualAssignments manual;

    public Balancer(ControllerSettings controller, ConfigCatalog catalog) {
        this.controller = controller;
        this.catalog = catalog;
    }

    /// Whether [#next] may have something to do. It is quick, and must be called before each step.
    public boolean hasWork(ClusterImage image, Map<Integer, DiskReport> reports, long nowMs) {
        Set<Member> present = image.nodes().values().stream()
                .map(node -> new Member(node.id(), node.epoch(), node.state(), node.draining()))
                .collect(Collectors.toSet());
        if (!present.equals(members)) {
            members = present;
            membersChangedMs = nowMs;
            waiting.clear();
        }
        if (image.balancing().isActive()) return true;
        follow(Trigger.NONE, image);
        if (members.size() < 2) return false;
        BalancerSettings settings = settings(image);
        return settings.automatic()
                && (image.balancing().rebalance().joinPending()
                        || isReliefDue(new DiskUsage(image, reports, settings), nowMs));
    }

    /// The commands of the next step. Planning can take a second in a large cluster.
    public List<Command> next(ClusterImage image, Map<Integer, DiskReport> reports, long nowMs) {
        return new Step(image, reports, nowMs).decide();
    }

    private BalancerSettings settings(ClusterImage image) {
        return BalancerSettings.of(image, controller.effective(catalog, image));
    }

    private boolean isReliefDue(DiskUsage disks, long nowMs) {
        return nowMs >= nextReliefMs && !disks.filling().isEmpty();
    }

    /// A plan is valid only for the trigger that it was made for.
    private void follow(Trigger trigger, ClusterImage image) {
        if (trigger == lastTrigger) return;
        lastTrigger = trigger;
        waiting.clear();
        manual = trigger == Trigger.NONE ? null : new ManualAssignments(image);
    }

    private final class Step {
        private final ClusterImage image;
        private final Map<Integer, DiskReport> reports;
        private final long nowMs;
        private final BalancerSettings settings;
        private final Rebalance before;
        private final RunningMoves moves;
        private final List<Command> elections = new ArrayList<>();

        Step(ClusterImage image, Map<Integer, DiskReport> reports, long nowMs) {
            this.image = image;
            this.reports = reports;
            this.nowMs = nowMs;
            this.settings = settings(image);
            this.before = image.balancing().rebalance();
            this.moves = new RunningMoves(image);
        }

        List<Command> decide() {
            Trigger trigger = trigger();
            follow(trigger, image);
            if (!before.moves().isEmpty()) lastMovingMs = nowMs;
            if (moves.revertStranded()) waiting.clear();
            if (trigger == Trigger.NONE) moves.revert(move -> !move.isResize());
            else if (isReliefDue(disks(), nowMs) && moves.revertStalled()) waiting.clear();
            Resizes resizes = Resizes.step(image, disks(), settings, moves);
            // Each of these changes the partitions, so the rebalance goes on in the next step, on the new image.
            boolean isFree = moves.commands().isEmpty() && resizes.commands().isEmpty();
            boolean finished = trigger != Trigger.NONE && isFree && isSettled(trigger) && advance(trigger);
            if (manual != null) manual.onAssigned(moves.assigned());

            List<Command> commands = new ArrayList<>(moves.commands());
            commands.addAll(resizes.commands());
            commands.addAll(elections);
            Rebalance after = state(trigger, finished, resizes);
            if (isNews(after)) commands.add(new BalancingCommand.SetRebalance(after));
            return commands;
        }

        private Trigger trigger() {
            if (before.trigger() == Trigger.OPERATOR) return Trigger.OPERATOR;
            if (!settings.automatic()) return Trigger.NONE;
            if (before.joinPending()) return Trigger.JOIN;
            boolean starts = isSettled(Trigger.DISK) && isReliefDue(disks(), nowMs);
            return starts ? Trigger.DISK : before.trigger();
        }

        /// Waits out a rolling restart, or several nodes that join one after the other.
        private boolean isSettled(Trigger trigger) {
            long delayMs = trigger == Trigger.OPERATOR ? Math.min(settings.delayMs(), REPORTS_MS) : settings.delayMs();
            return nowMs - membersChangedMs >= delayMs;
        }

        /// Starts the next moves, and returns whether the rebalance is complete.
        private boolean advance(Trigger trigger) {
            boolean equalize = trigger != Trigger.DISK
                    && image.balancing().replicationFactors().isEmpty()
                    && Obstacles.toEqualizing(image).isEmpty();
            boolean relieve = isReliefDue(disks(), nowMs);
            if (relieve) waiting.clear();
            if (waiting.isEmpty()) {
                if (!moves.running().isEmpty() || (relieve && nowMs - lastMovingMs < REPORTS_MS)) return false;
                if (relieve || equalize) plan(new RebalancePlan.Goals(relieve, equalize));
                if (waiting.isEmpty()) return trigger == Trigger.DISK || (equalize && electLeaders());
            }
            startWaiting(equalize);
            return false;
        }

        private void plan(RebalancePlan.Goals goals) {
            ManualAssignments pinned = requireNonNull(manual);
            waiting.addAll(RebalancePlan.of(image, disks(), goals, key -> pinned.contains(key, image))
                    .moves());
            if (goals.relieveDisks()) nextReliefMs = nowMs + RELIEF_INTERVAL_MS;
            planEqualizes = goals.equalize();
        }

        /// Drops the plan if it no longer matches the cluster.
        private void startWaiting(boolean mayEqualize) {
            DiskUsage disks = disks();
            moves.running().forEach(move -> reserve(disks, move));
            boolean valid = mayEqualize || !planEqualizes;
            for (Iterator<Move> rest = waiting.iterator(); valid && rest.hasNext() && moves.hasRoom(settings); ) {
                Move move = rest.next();
                PartitionImage state = move.key().in(image).orElse(null);
                if (state == null || state.moving() || !state.replicas().equals(move.from())) {
                    rest.remove();
                } else if (!fits(disks, move, state)) {
                    // Copies in progress count twice, so only an idle cluster's reports are conclusive.
                    valid = !moves.running().isEmpty();
                    break;
                } else if (moves.start(move, state)) {
                    rest.remove();
                    reserve(disks, move);
                }
            }
            if (!valid) waiting.clear();
        }

        private boolean fits(DiskUsage disks, Move move, PartitionImage state) {
            long sizeBytes = disks.sizeBytes(move.key(), state.replicas());
            return move.added().stream()
                    .allMatch(to -> move.from().stream().anyMatch(from -> disks.fits(from, to, sizeBytes)));
        }

        private void reserve(DiskUsage disks, Move move) {
            move.added().forEach(node -> disks.reserve(node, move.sizeBytes()));
        }

        /// Returns whether every partition that can be is led by its preferred replica.
        private boolean electLeaders() {
            elections.addAll(PreferredLeaderBalancer.electNow(
                    image, new TreeMap<>(image.topicsByName()).values(), MAX_ELECTIONS));
            return elections.isEmpty();
        }

        private Rebalance state(Trigger trigger, boolean finished, Resizes resizes) {
            boolean goesOn = trigger != Trigger.NONE && !finished;
            boolean isActive = goesOn || resizes.isPending() || !moves.running().isEmpty();
            if (!isActive && !image.balancing().isActive() && trigger != Trigger.JOIN) return before;
            List<Move> copies =
                    waiting.stream().filter(move -> !move.isReorder()).toList();
            long copyBytes = copies.stream().mapToLong(Move::copiedBytes).sum();
            return new Rebalance(
                    before.joinPending() && !(finished && trigger != Trigger.DISK),
                    goesOn ? trigger : Trigger.NONE,
                    isActive ? before.throttleBytesPerSecond() : Rebalance.CONFIGURED_THROTTLE,
                    moves.progress(copies.size() + resizes.waitingMoves(), copyBytes + resizes.waitingBytes()),
                    moves.running());
        }

        /// The bytes that are left change with every report, which alone is not worth a command.
        private boolean isNews(Rebalance after) {
            return after.joinPending() != before.joinPending()
                    || after.trigger() != before.trigger()
                    || after.throttleBytesPerSecond() != before.throttleBytesPerSecond()
                    || after.progress().doneMoves() != before.progress().doneMoves()
                    || after.progress().leftMoves() != before.progress().leftMoves()
                    || !after.moves().equals(before.moves());
        }

        private DiskUsage disks() {
            return new DiskUsage(image, reports, settings);
        }
    }
}
