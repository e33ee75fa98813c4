package io.chronik.metadata.controller.balancing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Spreads a [Load] over the nodes, until no node can pass a unit to one that has at least two fewer.
///
/// The emptiest node always takes from the fullest one that can give, so no node both gives and takes, and the moves
/// are the fewest. Where racks or the replicas' positions rule out all direct moves, a unit is passed along the
/// shortest chain of nodes. Each step lowers the sum of the squared counts, so the process ends, and its result is a
/// fixed point: planning again moves nothing.
final class Equalizer {
    private record Pair(int from, int to) {}

    private record Step(PlannedPartition partition, NodeShare from, NodeShare to) {}

    private static final Comparator<NodeShare> EMPTIEST_FIRST =
            Comparator.<NodeShare>comparingInt(NodeShare::count).thenComparingInt(node -> node.id);

    private final Load load;
    private final List<NodeShare> nodes;
    private final Map<Pair, TransferQueue> queues = new HashMap<>();

    private Equalizer(List<Integer> nodeIds, List<PlannedPartition> smallestFirst, Load load) {
        Map<Integer, NodeShare> shares = new HashMap<>();
        for (int id : nodeIds) shares.put(id, new NodeShare(id));
        for (PlannedPartition partition : smallestFirst) {
            for (int holder : load.holders(partition)) {
                NodeShare share = shares.get(holder);
                if (share != null) share.hold(partition);
            }
        }
        this.load = load;
        this.nodes = new ArrayList<>(shares.values());
    }

    /// A round offers only what each node held when it began, so rounds repeat until one finds nothing.
    static void equalize(List<Integer> nodeIds, List<PlannedPartition> smallestFirst, Load load) {
        boolean moved = nodeIds.size() > 1;
        while (moved) {
            Equalizer round = new Equalizer(nodeIds, smallestFirst, load);
            moved = (round.moveDirectly() || round.moveInChains()) && !round.isEven();
        }
    }

    private boolean isEven() {
        nodes.sort(EMPTIEST_FIRST);
        return !isWorthMoving(nodes.getLast(), nodes.getFirst());
    }

    private static boolean isWorthMoving(NodeShare from, NodeShare to) {
        return from.count() - to.count() >= 2;
    }

    private boolean moveDirectly() {
        List<NodeShare> receivers = new ArrayList<>(nodes);
        boolean moved = false;
        while (!receivers.isEmpty() && !isEven()) {
            NodeShare receiver = Collections.min(receivers, EMPTIEST_FIRST);
            Optional<Step> step = directStep(receiver);
            if (step.isEmpty()) receivers.remove(receiver);
            step.ifPresent(this::take);
            moved |= step.isPresent();
        }
        return moved;
    }

    private Optional<Step> directStep(NodeShare receiver) {
        for (NodeShare source : nodes.reversed()) {
            if (!isWorthMoving(source, receiver)) break;
            Optional<Step> step = step(source, receiver);
            if (step.isPresent()) return step;
        }
        return Optional.empty();
    }

    private boolean moveInChains() {
        List<NodeShare> receivers = new ArrayList<>(nodes);
        boolean moved = false;
        while (!receivers.isEmpty() && !isEven()) {
            NodeShare receiver = Collections.min(receivers, EMPTIEST_FIRST);
            List<NodeShare> chain = shortestChain(receiver);
            if (chain.isEmpty()) receivers.remove(receiver);
            else moved |= passAlong(chain);
        }
        return moved;
    }

    /// The nodes from a fuller one to `receiver`, each of which can give to the next. Empty if there is no such chain.
    private List<NodeShare> shortestChain(NodeShare receiver) {
        if (!isWorthMoving(nodes.getLast(), receiver)) return List.of();
        Map<Integer, NodeShare> next = new HashMap<>();
        Deque<NodeShare> reached = new ArrayDeque<>(List.of(receiver));
        while (!reached.isEmpty()) {
            NodeShare to = reached.removeFirst();
            for (NodeShare from : nodes.reversed()) {
                if (from.id == receiver.id
                        || next.containsKey(from.id)
                        || step(from, to).isEmpty()) continue;
                next.put(from.id, to);
                if (isWorthMoving(from, receiver)) {
                    return Stream.iterate(from, Objects::nonNull, node -> next.get(node.id))
                            .toList();
                }
                reached.addLast(from);
            }
        }
        return List.of();
    }

    /// One step can rule out a later one that concerns the same partition. The chain is then undone, and the queue of
    /// the failed step stays empty for this round.
    private boolean passAlong(List<NodeShare> chain) {
        List<Step> taken = new ArrayList<>();
        for (int i = 1; i < chain.size(); i++) {
            Optional<Step> step = step(chain.get(i - 1), chain.get(i));
            if (step.isEmpty()) {
                for (Step done : taken.reversed()) take(new Step(done.partition, done.to, done.from));
                return false;
            }
            take(step.get());
            taken.add(step.get());
        }
        return true;
    }

    private Optional<Step> step(NodeShare from, NodeShare to) {
        return queues.computeIfAbsent(new Pair(from.id, to.id), _ -> new TransferQueue(from, to, load))
                .best()
                .map(partition -> new Step(partition, from, to));
    }

    private void take(Step step) {
        load.move(step.partition, step.from.id, step.to.id);
        step.from.add(step.partition, -1);
        step.to.add(step.partition, 1);
    }
}
