package io.chronik.simulator.features;

import io.chronik.groups.coordinator.StoredOffsets;
import io.chronik.log.PartitionLog;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.partitions.Reassignments;
import io.chronik.metadata.controller.recovery.RecoveredPartition;
import io.chronik.metadata.controller.recovery.RecoveryPlan;
import io.chronik.metadata.controller.recovery.RecoveryPlanner;
import io.chronik.metadata.controller.recovery.Survivor;
import io.chronik.queues.state.StoredShareStates;
import io.chronik.quorum.QuorumId;
import io.chronik.server.recovery.InternalFormats;
import io.chronik.server.recovery.LogRepair;
import io.chronik.server.recovery.LogSurvey;
import io.chronik.server.recovery.SurvivorLogs;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.client.TransactionalId;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Oracle;
import io.chronik.simulator.oracle.RecoveryOracle;
import io.chronik.simulator.tiers.RecoveredTiers;
import io.chronik.transactions.coordinator.StoredTransactions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/// A cluster loses the majority of its voters under load and faults, and is recovered from what survives. A second
/// [Cluster] takes over the surviving disks. The lost nodes first return with their old disks, and then with empty
/// ones.
///
/// [RecoveryOracle] checks the recovery itself, and the usual [Oracle] checks the recovered cluster.
public final class LostMajority implements Activity {
    private static final InternalFormats FORMATS =
            new InternalFormats(new StoredOffsets(), new StoredTransactions(), new StoredShareStates());
    private static final int FIRST_NEW_CLIENT = 11;

    /// A client asks nodes at random for the leader, and four of five may be lost.
    private static final long LEADER_SEARCH_MS = 40_000;

    private final long seed;
    private final SeededRandom chance;
    private final Cluster old;
    private final Cluster next;
    private final Optional<RecoveredTiers> tiers;
    private final List<Integer> survivors = new ArrayList<>();

    public LostMajority(Cluster cluster) {
        this.seed = cluster.scenario().seed();
        this.chance = cluster.chance("survivors");
        this.old = cluster;
        this.next = new Cluster(cluster.scenario());
        this.tiers = cluster.has(Feature.TIERS) ? Optional.of(new RecoveredTiers(old, next)) : Optional.empty();
    }

    @Override
    public void finish() {
        old.nodes().forEach(SimulatedNode::powerCut);
        try {
            recoverAndRegrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void recoverAndRegrow() throws IOException {
        SimulatedNode newest = survivors.stream()
                .map(old::node)
                .max(Comparator.comparingInt(SimulatedNode::storedEntries))
                .orElseThrow();
        ClusterImage known = old.quorum().imageAfter(Math.max(1, newest.storedEntries()));
        ClusterImage metadata = tiers.map(store -> store.survey(known)).orElse(known);
        RecoveryOracle oracle = new RecoveryOracle(old, survivors, metadata);

        Recovered first = recover(metadata);
        oracle.onPlanned(first.plan());
        // As if the command had been interrupted: it runs again on what it has left behind.
        Recovered second = recover(metadata);
        oracle.onRepeated(first.repairs(), second.repairs());
        RecoveryPlan plan = second.plan();
        for (RecoveredPartition partition : plan.partitions()) {
            if (partition.status() == RecoveredPartition.Status.FROM_STORE) {
                oracle.onTakenFromStore(partition);
                next.oracle().inheritCopy(partition.id());
                continue;
            }
            SurvivorLogs logs = open(partition.leader());
            try (PartitionLog log = logs.store()
                    .openOrCreate(
                            partition.id(),
                            old.topics().logSettings(metadata, partition.id().topic()),
                            0)) {
                oracle.onRecovered(first.plan(), partition.id(), log.view(), first.repairs());
                next.oracle().inherit(old.oracle(), partition.id(), log.view());
            }
        }

        serve(plan.image(), newest.id());
        tiers.ifPresent(store -> store.claimStore(newest.id()));
        oldNodesReturn();
        regrow(metadata);
        tiers.ifPresent(store -> store.checkRecords(known));
        first.plan().partitions().forEach(partition -> old.reached().add(partition.status()));
        if (!first.repairs().transactions().isEmpty()) old.reached().add(Milestone.RECOVERY_ENDED_TRANSACTION);
    }

    /// At most one voter survives, and any of the observers. Each may have been cut off some time before the end.
    @Override
    public void start() {
        int voter = (int) chance.between(1, 3);
        for (SimulatedNode node : old.nodes()) {
            if (node.id() > 3 && chance.percent(60)) survivors.add(node.id());
        }
        if (survivors.isEmpty() || chance.percent(80)) survivors.addFirst(voter);
        long endMs = old.scenario().faultsMs();
        // With tiers, long enough for the others to replace a manifest and delete it.
        boolean areAllAway = tiers.isPresent() && chance.percent(60);
        for (int survivor : survivors) {
            if (areAllAway) old.time().afterMs(chance.between(endMs / 3, endMs * 2 / 3), () -> old.isolate(survivor));
            else if (chance.percent(50))
                old.time().afterMs(endMs - chance.between(0, 500), () -> old.isolate(survivor));
        }
    }

    private record Recovered(RecoveryPlan plan, LogRepair.Result repairs) {}

    /// Ends with a power failure, so that only what is durable counts.
    private Recovered recover(ClusterImage metadata) throws IOException {
        List<SurvivorLogs> logs = survivors.stream().map(this::open).toList();
        List<Survivor> found =
                logs.stream().map(one -> LogSurvey.of(one, metadata)).toList();
        // Simulated nodes download no backup.
        RecoveryPlan plan =
                RecoveryPlanner.plan(metadata, found, new RecoveryPlanner.Options(1, 0, Integer.MAX_VALUE, false));
        LogRepair.Result repairs = LogRepair.run(plan, logs, FORMATS);
        survivors.forEach(id -> old.node(id).powerCut());
        return new Recovered(plan, repairs);
    }

    private SurvivorLogs open(int survivor) {
        SimulatedNode node = old.node(survivor);
        return new SurvivorLogs(
                survivor, node.directoryId(), node.offlineStore(), old.time().nowMs());
    }

    /// The survivors alone accept acks=all writes and transactions.
    private void serve(ClusterImage image, int voter) {
        next.network().calmDown();
        if (next.has(Feature.COMPACTION)) new CompactedTopics(next).start();
        next.quorum().restartFrom(image, voter);
        for (int id : survivors) {
            next.node(id).takeOver(old.node(id), recoveredId());
            next.node(id).start();
        }
        next.quorum().begin();
        next.clients().clear();
        for (int index = 0; index < next.topics().dataCount(); index++) {
            int id = FIRST_NEW_CLIENT + index;
            next.clients().add(new SimulatedClient(id, index, next, new SeededRandom(seed, "client " + id)));
        }
        next.clients().forEach(SimulatedClient::slowDown);
        next.clients().forEach(SimulatedClient::start);
        next.transactions().ids().forEach(TransactionalId::slowDown);
        next.transactions().ids().forEach(TransactionalId::start);
        next.await(
                "R6: the survivors acknowledge nothing",
                () -> next.clients().stream()
                        .filter(client -> client.ackedCount() == 0)
                        .findFirst()
                        .map(client -> "partition " + client.partition()),
                LEADER_SEARCH_MS,
                () -> 0);
        next.awaitThat(
                "R6: the survivors commit no transaction",
                () -> next.transactions().ids().stream().allMatch(TransactionalId::commits));
        next.transactions().ids().forEach(TransactionalId::stop);
    }

    private QuorumId recoveredId() {
        return SimulatedNode.QUORUM.recovered(new Uuid(1, seed));
    }

    private void oldNodesReturn() {
        for (SimulatedNode node : lost()) {
            node.takeOver(old.node(node.id()), SimulatedNode.QUORUM);
            node.start();
        }
        next.awaitThat("R7: an old node is not rejected", () -> lost().stream().allMatch(SimulatedNode::wasRejected));
        Oracle.check(
                next.image().nodes().keySet().equals(Set.copyOf(survivors)),
                "R7: the nodes are %s",
                next.image().nodes().keySet());
    }

    private void regrow(ClusterImage metadata) {
        for (SimulatedNode node : lost()) {
            node.kill();
            node.loseDisk();
            node.takeOver(node, recoveredId());
            node.start();
        }
        next.awaitThat(
                "R8: a topic does not regain its replicas",
                () -> next.image().recovery().replicationFactors().isEmpty());
        for (int index = 0; index < next.topics().count(); index++) {
            int had = Reassignments.target(old.topics().partition(metadata, index))
                    .size();
            int has = next.topics().partition(next.image(), index).replicas().size();
            Oracle.check(has >= had, "R8: partition %d has only %d replicas", index, has);
        }
        next.clients().forEach(SimulatedClient::stop);
        next.awaitThat(
                "a client still waits",
                () -> next.clients().stream().noneMatch(SimulatedClient::waits)
                        && next.transactions().ids().stream().allMatch(TransactionalId::rests));
        next.oracle().checkAtRest();
    }

    private List<SimulatedNode> lost() {
        return next.nodes().stream()
                .filter(node -> !survivors.contains(node.id()))
                .toList();
    }
}
