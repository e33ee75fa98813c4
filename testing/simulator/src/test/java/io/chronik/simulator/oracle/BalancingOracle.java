package io.chronik.simulator.oracle;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.controller.partitions.Reassignments;
import io.chronik.simulator.Cluster;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks the balancer against the committed metadata.
///
/// - B1: no more moves run at a time than the setting allows.
/// - B2: a move keeps the replication factor, never replaces another reassignment, and drops a replica only once all
///   that remain are in sync.
/// - B3: a move begins only while all nodes are active.
/// - B4: after recovery the balancer finishes, with replica counts within one.
///   Leader counts are within one if all partitions have the same replication factor.
/// - B5: an imbalance without a join moves nothing.
public final class BalancingOracle {
    public static final int MAX_MOVES = 2;

    private final Cluster cluster;
    private ClusterImage last;
    private int moveCount;
    private int movesWhenBalanced;

    public BalancingOracle(Cluster cluster) {
        this.cluster = cluster;
        this.last = cluster.image();
    }

    public void onCommitted(ClusterImage image) {
        List<Rebalance.Move> moves = image.balancing().rebalance().moves();
        check(moves.size() <= MAX_MOVES, "B1: %s run at once", moves);
        for (Rebalance.Move move : moves) {
            if (!last.balancing().rebalance().moves().contains(move)) onBegun(move, image);
        }
        for (int index = 0; index < cluster.topics().count(); index++) {
            checkHandover(
                    cluster.topics().partition(last, index), cluster.topics().partition(image, index));
        }
        last = image;
    }

    private static void checkHandover(PartitionImage before, PartitionImage after) {
        boolean dropsOld = !after.replicas().containsAll(Reassignments.without(before.replicas(), before.adding()));
        check(!dropsOld || after.isr().containsAll(after.replicas()), "B2: %s has become %s", before, after);
    }

    private void onBegun(Rebalance.Move move, ClusterImage image) {
        moveCount++;
        PartitionImage before = move.key().in(last).orElseThrow();
        check(!before.moving() && before.replicas().equals(move.from()), "B2: %s begins on %s", move, before);
        check(Set.copyOf(move.to()).size() == move.from().size(), "B2: %s changes the replication factor", move);
        check(
                image.nodes().values().stream().allMatch(NodeImage::mayLead),
                "B3: %s begins among %s",
                move,
                image.nodes());
    }

    public int moveCount() {
        return moveCount;
    }

    /// Whether all nodes are active and in sync, and the balancer has nothing to do.
    public boolean isIdle() {
        ClusterImage image = cluster.image();
        return image.nodes().values().stream().filter(NodeImage::mayLead).count()
                        == cluster.nodes().size()
                && !image.balancing().isActive()
                && !image.balancing().rebalance().joinPending()
                && partitions().allMatch(state -> !state.moving() && state.isr().containsAll(state.replicas()));
    }

    public void checkBalanced() {
        movesWhenBalanced = moveCount;
        checkWithinOne("replicas", PartitionImage::replicas);
        if (partitions().map(state -> state.replicas().size()).distinct().count() == 1) {
            checkWithinOne(
                    "preferred leaders", state -> List.of(state.replicas().getFirst()));
        }
    }

    private void checkWithinOne(String what, Function<PartitionImage, List<Integer>> holders) {
        List<Long> counts = cluster.nodes().stream()
                .map(node -> partitions()
                        .filter(state -> holders.apply(state).contains(node.id()))
                        .count())
                .toList();
        check(Collections.max(counts) - Collections.min(counts) <= 1, "B4: the nodes have %s %s", counts, what);
    }

    public void checkNothingHasMovedSince() {
        check(
                moveCount == movesWhenBalanced && !cluster.image().balancing().isActive(),
                "B5: the balancer is at work again");
    }

    private Stream<PartitionImage> partitions() {
        return IntStream.range(0, cluster.topics().count()).mapToObj(index -> cluster.state(index));
    }
}
