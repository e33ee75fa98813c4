package io.chronik.simulator.queues.model;

import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.environment.SimulatedProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// What the model knows of one node process: its loads of share partitions, the fetches that wait in it, and the
/// locks that it may hold.
public final class ObservedProcess {
    final SimulatedProcess process;
    final List<Exchange> waitingFetches = new ArrayList<>();

    /// Deliveries that their consumers have done nothing about yet.
    final List<Delivery> holds = new ArrayList<>();

    /// By member: the connection of its session.
    final Map<String, Long> sessions = new HashMap<>();

    /// By member: when the node last closed one of its connections, or could not send it records.
    final Map<String, Moment> excused = new HashMap<>();

    private final int nodeId;
    private final IntFunction<Optional<Partition>> replicas;
    private final Map<Integer, Tenure> tenures = new HashMap<>();
    private boolean foundNoState;

    public ObservedProcess(int nodeId, SimulatedProcess process, IntFunction<Optional<Partition>> replicas) {
        this.nodeId = nodeId;
        this.process = process;
        this.replicas = replicas;
    }

    Exchange.Arrival stateOf(int partition) {
        Optional<PartitionView> view = replicas.apply(partition).map(Partition::view);
        return new Exchange.Arrival(
                view.map(PartitionView::leaderEpoch).orElse(-1),
                view.filter(PartitionView::leading).isPresent(),
                tenure(partition));
    }

    Tenure onLoaded(ModelPartition generation, int leaderEpoch) {
        Tenure before = tenure(generation.index);
        Tenure next = new Tenure(generation, leaderEpoch, before == null ? 0 : before.number + 1);
        tenures.put(generation.index, next);
        return next;
    }

    public void onNoState() {
        foundNoState = true;
    }

    /// A replaced share coordinator does not know the states that its successor has created.
    public boolean hasFoundNoState() {
        return foundNoState;
    }

    /// The latest.
    @Nullable
    Tenure tenure(int partition) {
        return tenures.get(partition);
    }

    /// From now on the member's locks may be released.
    void endHolds(String member, long nowMs) {
        for (Delivery hold : holds) if (hold.exchange.member().equals(member)) hold.end(nowMs);
        holds.removeIf(Delivery::isEnded);
    }

    @Override
    public String toString() {
        return "node " + nodeId;
    }
}
