package io.chronik.simulator;

import io.chronik.metadata.controller.trash.RestoreDecision;
import io.chronik.replication.PartitionView;
import io.chronik.server.trash.TrashChange;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.client.TransactionalId;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.queues.SimulatedQueue;
import io.chronik.simulator.tiers.SimulatedTiers;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;

/// Runs a queue on topics that are tiered, backed up, expired, trimmed, moved, deleted and undeleted, with
/// transactions and all faults. The invariants of the [QueueSimulation] and the [TierSimulation] hold together.
public final class CombinedSimulation {
    private static final int FAULTS_MS = 2_000;
    private static final int TRASH_PERCENT = 30;
    private static final int RESTORE_AGAIN_MS = 150;
    /// Long enough for a job to be uploaded and to leave the disk before it is due.
    private static final int MAX_DELAY_MS = 3_500;

    private final Cluster cluster;
    private final long seed;
    private final long[] startOffsets;
    private final SimulatedTiers tiers;
    private final SimulatedQueue queue;
    private final Operator operator;
    private long expiredCount;

    record Result(int finishedCount, long expiredCount, boolean wasUndeleted) {}

    private CombinedSimulation(long seed) {
        this.seed = seed;
        cluster = new Cluster(seed, Cluster.Kind.COMBINED);
        startOffsets = new long[cluster.topics().dataCount()];
        tiers = new SimulatedTiers(cluster, seed, true);
        queue = new SimulatedQueue(cluster, seed, index -> startOffsets[index], MAX_DELAY_MS);
        operator = new Operator(cluster);
        cluster.addReplicaListener(this::afterEvent);
    }

    /// Throws if an invariant is violated.
    static Result run(long seed) {
        return run(new CombinedSimulation(seed), "combined");
    }

    /// The same with a node that stays away for longer than retention, local retention and the collector wait.
    static Result runWithAbsence(long seed) {
        CombinedSimulation simulation = new CombinedSimulation(seed);
        SeededRandom chance = new SeededRandom(seed, "absences");
        Absences absences = new Absences(simulation.cluster, chance);
        simulation.cluster.time().afterMs(chance.between(100, 500), absences::begin);
        simulation.cluster.time().afterMs(chance.between(FAULTS_MS - 600, FAULTS_MS), absences::end);
        return run(simulation, "combined absence");
    }

    private static Result run(CombinedSimulation simulation, String name) {
        try {
            return simulation.run();
        } catch (RuntimeException | Error e) {
            throw new AssertionError(
                    name + " seed " + simulation.seed + " at "
                            + simulation.cluster.time().nowUs() + " us: " + e,
                    e);
        }
    }

    private Result run() {
        Nemesis nemesis = new Nemesis(cluster, new SeededRandom(seed, "nemesis"));
        cluster.trace("%s", cluster.faults());
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.quorum().begin();
        cluster.clients().forEach(SimulatedClient::slowDown);
        cluster.clients().forEach(SimulatedClient::start);
        cluster.transactions().ids().forEach(TransactionalId::slowDown);
        cluster.transactions().ids().forEach(TransactionalId::start);
        tiers.start();
        queue.start();
        nemesis.start(tiers.operator()::deleteRecords);
        SeededRandom chance = new SeededRandom(seed, "trash");
        if (chance.percent(TRASH_PERCENT))
            cluster.time().afterMs(chance.between(300, FAULTS_MS - 700), () -> {
                operator.delete(cluster.topics().name(0));
                undelete();
            });
        cluster.time().runUntilMs(FAULTS_MS);

        nemesis.stop();
        tiers.stopClients();
        cluster.clients().forEach(SimulatedClient::stop);
        cluster.transactions().ids().forEach(TransactionalId::stop);
        QueueSimulation.drain(cluster, queue);
        TierSimulation.checkAtRest(cluster, tiers);
        var _ = queue.oracle().atEnd();
        return new Result(
                queue.oracle().finishedCount(),
                expiredCount,
                !cluster.image().trash().deletions().isEmpty());
    }

    /// Repeats, because requests get lost, and the deletion may still be on its way.
    private void undelete() {
        TopicIdPartition id = cluster.topics().id(0);
        if (!cluster.topics().exists(cluster.image(), 0))
            operator.changeTrash(new TrashChange.Restore(
                    new RestoreDecision.Request(id.topicId(), id.topic(), id.topicId(), Map.of(), false, Map.of(), 0)));
        cluster.time().afterMs(RESTORE_AGAIN_MS, this::undelete);
    }

    private void afterEvent(Replica replica) {
        int index = replica.partitionIndex();
        PartitionView view = replica.partition().view();
        if (!cluster.topics().isData(index) || !view.leading() || view.startOffset() <= startOffsets[index]) return;
        long fromOffset = Math.max(startOffsets[index], tiers.requestedEndOffset(index));
        startOffsets[index] = view.startOffset();
        expiredCount += Math.max(0, view.startOffset() - fromOffset);
        queue.oracle().onExpired(index, fromOffset, view.startOffset());
    }
}
