package io.chronik.simulator;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.replication.Partition;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.Faults;
import io.chronik.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Injects the seed's [Faults] into a cluster until it is told to stop.
public final class Nemesis {
    private final Cluster cluster;
    private final SeededRandom chance;
    private final Operator operator;
    private boolean over;

    public Nemesis(Cluster cluster, SeededRandom chance) {
        this.cluster = cluster;
        this.chance = chance;
        this.operator = new Operator(cluster);
    }

    public void start() {
        Faults faults = cluster.faults();
        every(faults.killMs(), () -> crash(chance.pick(cluster.nodes()), false));
        every(faults.powerCutMs(), () -> crash(chance.pick(cluster.nodes()), true));
        every(faults.crashAllMs(), () -> {
            boolean power = chance.percent(50);
            cluster.nodes().forEach(node -> crash(node, power));
        });
        every(faults.loseDiskMs(), this::loseDisk);
        every(faults.cleanStopMs(), this::stopCleanly);
        every(faults.stopMs(), this::suspend);
        every(faults.cutMs(), this::cut);
        every(faults.moveLeaderMs(), this::moveLeader);
        every(faults.disconnectMs(), this::loseConnections);
        every(faults.controllerChangeMs(), () -> cluster.quorum().elect());
        every(faults.reassignMs(), this::reassign);
        every(faults.configureMs(), () -> operator.configure(anyPartition()));
        every(faults.deleteRecordsMs(), cluster.recordDeletion().orElse(this::deleteRecords));
    }

    private void every(int periodMs, Runnable fault) {
        if (periodMs == 0) return;
        cluster.time().afterMs(chance.between(1, periodMs * 2L), () -> {
            if (over) return;
            fault.run();
            every(periodMs, fault);
        });
    }

    /// Everything is up and connected again.
    public void stop() {
        over = true;

        cluster.network().calmDown();
        for (SimulatedNode node : cluster.nodes()) {
            node.running().ifPresentOrElse(running -> running.process().resume(), node::start);
        }
    }

    private int anyPartition() {
        return chance.below(cluster.topics().count());
    }

    private void crash(SimulatedNode node, boolean power) {
        if (!node.isUp()) return;
        if (power) node.powerCut();
        else node.kill();
        startLater(node);
    }

    /// A node that is in no in-sync set comes back with an empty disk. (While it is in one, nobody could tell its loss
    /// from a second fault that leaves it as the last member.)
    public void loseDisk() {
        SimulatedNode node =
                cluster.badMachine().exists() ? cluster.badMachine().node() : chance.pick(cluster.nodes());
        if (!node.isUp()) return;
        node.powerCut();
        loseDiskWhenOutOfSync(node, 20);
    }

    private void loseDiskWhenOutOfSync(SimulatedNode node, int looks) {
        cluster.time().afterMs(chance.between(1, 50), () -> {
            if (node.isUp()) return;
            if (isOutOfSync(node.id()) && isForgotten(node.id())) {
                node.loseDisk();
                node.start();
            } else if (looks == 0) {
                node.start();
            } else {
                loseDiskWhenOutOfSync(node, looks - 1);
            }
        });
    }

    private void startLater(SimulatedNode node) {
        cluster.time().afterMs(chance.between(1, chance.percent(70) ? 100 : 900), node::start);
    }

    /// Nobody is going to hear of the process that had the disk: a late word of it could let it join an in-sync
    /// set once more.
    private boolean isForgotten(int node) {
        return !cluster.network().carriesFrom(node)
                && cluster.nodes().stream()
                        .flatMap(other -> other.running().stream())
                        .allMatch(running -> running.process().runs());
    }

    /// Whatever becomes of what is not committed yet.
    private boolean isOutOfSync(int node) {
        ClusterImage image = cluster.image();
        boolean mayJoin = image.node(node).filter(known -> !known.fenced()).isPresent();
        boolean isAwaited = image.formerDirectories().values().stream().anyMatch(former -> former.nodeId() == node);
        if (mayJoin || isAwaited || !cluster.quorum().isIdle()) return false;
        for (int index = 0; index < cluster.topics().count(); index++) {
            List<Integer> isr = cluster.topics().partition(image, index).candidates();
            if (isr.contains(node) && !isSafeInTrash(index, isr, node)) return false;
        }
        return true;
    }

    /// No process writes the partition any more, and another node has all of it.
    private boolean isSafeInTrash(int index, List<Integer> isr, int node) {
        return !cluster.topics().exists(cluster.image(), index)
                && isr.stream()
                        .anyMatch(other -> other != node && !cluster.node(other).hasLostDisk())
                && cluster.nodes().stream()
                        .flatMap(other -> other.running().stream())
                        .allMatch(running -> running.known().appliedIndex()
                                        == cluster.image().appliedIndex()
                                && running.partition(index).isEmpty());
    }

    private void stopCleanly() {
        SimulatedNode node = chance.pick(cluster.nodes());
        node.stopCleanly(() -> startLater(node));
    }

    private void suspend() {
        SimulatedNode node = chance.pick(cluster.nodes());
        node.running().ifPresent(running -> {
            if (!running.process().runs()) return;
            cluster.trace("node %d is stopped", node.id());
            running.process().stop();
            cluster.time()
                    .afterMs(chance.between(5, 700), () -> running.process().resume());
        });
    }

    private void cut() {
        int from = chance.pick(cluster.nodes()).id();
        int to = chance.pick(cluster.nodes()).id();
        if (from == to) return;
        boolean oneWay = chance.percent(40);
        cluster.trace("cut from %d to %d, one way: %s", from, to, oneWay);
        cluster.network().cut(from, to);
        if (!oneWay) cluster.network().cut(to, from);
        cluster.time().afterMs(chance.between(5, 600), () -> {
            cluster.network().heal(from, to);
            cluster.network().heal(to, from);
        });
    }

    /// Between processes that live: the controller may take one for dead.
    private void loseConnections() {
        chance.pick(cluster.nodes()).running().ifPresent(SimulatedNode.RunningNode::loseConnections);
    }

    /// Another leader although the present one lives.
    private void moveLeader() {
        int partition = anyPartition();
        List<Integer> replicas = new ArrayList<>(cluster.state(partition).replicas());
        if (chance.percent(80)) {
            Collections.rotate(replicas, 1);
            operator.reassign(partition, replicas);
        }
        operator.electPreferred(partition);
    }

    private void reassign() {
        int partition = anyPartition();
        PartitionImage state = cluster.state(partition);
        if (state.moving() && chance.percent(30)) {
            operator.cancelReassignment(partition);
            return;
        }
        List<Integer> ids = new ArrayList<>();
        for (SimulatedNode node : cluster.nodes()) ids.add(node.id());
        Collections.shuffle(ids, chance.random());
        int wanted = state.replicas().size() - state.adding().size();
        int minInSync = cluster.topics().minInSync(cluster.image(), partition);
        operator.reassign(partition, ids.subList(0, Math.max(minInSync, Math.min(ids.size(), wanted))));
    }

    private void deleteRecords() {
        int index = chance.below(cluster.topics().dataCount());
        long needed = cluster.oracle().neededByProducers(index);
        for (Replica replica : cluster.replicas(index)) {
            Partition partition = replica.partition();
            replica.running()
                    .process()
                    .run(() -> partition.lane().execute(() -> {
                        long before = chance.between(0, partition.view().highWatermark() / 2);
                        var _ = partition.retention().deleteRecordsBefore(Math.min(before, needed));
                    }));
        }
    }
}
