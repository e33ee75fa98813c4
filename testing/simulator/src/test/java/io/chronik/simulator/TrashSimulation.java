package io.chronik.simulator;

import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.StoredPartition;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TopicDeletion;
import io.chronik.metadata.controller.trash.RestoreDecision;
import io.chronik.server.trash.TrashChange;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Oracle;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// Runs a [Simulation] while an operator deletes the topics that the clients write to, and restores them under the same
/// or another name. All its invariants must hold across that. A second round of faults, without clients, also purges.
///
/// Every third seed has transactions. No seed has groups, because Kafka's group coordinator blocks its thread when a
/// topic is deleted.
public final class TrashSimulation {
    private static final int CANDIDATES_PER_SEED = 1_000;
    private static final int PURGING_MS = 600;
    private static final int LAST_FAULT_MS = 200;
    private static final int RESTORE_ATTEMPTS = 15;
    private static final int SETTLING_MS = 3_000;

    private final Cluster cluster;
    private final long clusterSeed;
    private final SeededRandom chance;
    private final Operator operator;
    private final boolean renames;
    private final Set<Integer> purged = new TreeSet<>();
    private Nemesis nemesis;
    private int renameCount;

    record Result(int restores, int purges, int outcomes) {}

    private TrashSimulation(Cluster cluster, long clusterSeed) {
        this.cluster = cluster;
        this.clusterSeed = clusterSeed;
        this.chance = new SeededRandom(clusterSeed, "trash");
        this.operator = new Operator(cluster);
        this.nemesis = new Nemesis(cluster, new SeededRandom(clusterSeed, "lost disks"));
        // Transactional producers know their topics by name.
        this.renames = cluster.topics().stateCount() == 0;
    }

    static Result run(long seed) {
        TrashSimulation simulation = of(seed);
        try {
            return simulation.run();
        } catch (RuntimeException | Error e) {
            throw new AssertionError(
                    "trash seed " + seed + " at " + simulation.cluster.time().nowUs() + " us: " + e, e);
        }
    }

    private static TrashSimulation of(long seed) {
        for (long candidate = seed * CANDIDATES_PER_SEED; ; candidate++) {
            if (Cluster.hasTransactions(candidate) != (seed % 3 == 0)) continue;
            Cluster cluster = new Cluster(candidate);
            if (cluster.topics().offsetsCount() == 0) return new TrashSimulation(cluster, candidate);
        }
    }

    private Result run() {
        operate(Simulation.FAULTS_MS - LAST_FAULT_MS, false);
        cluster.time().afterMs(Simulation.FAULTS_MS - LAST_FAULT_MS, () -> restoreAll(RESTORE_ATTEMPTS));
        var _ = Simulation.run(cluster, clusterSeed);
        List<TopicDeletion> deletions = cluster.image().trash().deletions().values().stream()
                .flatMap(List::stream)
                .toList();

        nemesis = new Nemesis(cluster, new SeededRandom(clusterSeed, "purges"));
        long endMs = cluster.time().nowMs() + PURGING_MS;
        nemesis.start();
        operate(endMs, true);
        cluster.time().runUntilMs(endMs);
        nemesis.stop();
        restoreAll(RESTORE_ATTEMPTS);
        cluster.time().runUntilMs(endMs + SETTLING_MS);
        for (int i = 0; i < 10 && !cluster.quorum().isSettled(); i++) {
            cluster.time().runUntilMs(cluster.time().nowMs() + 20);
        }
        cluster.oracle().atEnd();
        checkPurged();
        return new Result(
                deletions.size(),
                purged.size(),
                deletions.stream().mapToInt(one -> one.outcomes().size()).sum());
    }

    /// Acts at random until `endMs`.
    private void operate(long endMs, boolean purges) {
        cluster.time().afterMs(chance.between(10, purges ? 150 : 500), () -> {
            if (cluster.time().nowMs() >= endMs) return;
            act(purges);
            operate(endMs, purges);
        });
    }

    private void act(boolean purges) {
        // Until the first node has registered, there is no trash.
        if (MetadataVersions.finalized(cluster.image()) < MetadataVersions.OPERATIONS) return;
        int index = chance.below(cluster.topics().dataCount());
        TopicIdPartition id = cluster.topics().id(cluster.image(), index);
        if (cluster.topics().exists(cluster.image(), index)) {
            if (chance.percent(25)) deleteAllAndLoseDisk();
            else operator.delete(id.topic());
        } else if (purges && chance.percent(50)) {
            purged.add(index);
            operator.changeTrash(new TrashChange.Purge(Set.of(id.topic()), Optional.empty()));
        } else {
            restore(index);
        }
    }

    private void deleteAllAndLoseDisk() {
        indexes()
                .forEach(index -> operator.delete(
                        cluster.topics().id(cluster.image(), index).topic()));
        nemesis.loseDisk();
    }

    private void restore(int index) {
        TopicIdPartition id = cluster.topics().id(cluster.image(), index);
        String name = renames && chance.percent(40) ? "restored-" + ++renameCount : id.topic();
        // The second half of a topic's id is its index.
        Uuid newId = new Uuid(100L + renameCount, index);
        operator.changeTrash(new TrashChange.Restore(
                new RestoreDecision.Request(id.topicId(), name, newId, Map.of(), false, Map.of(), 0)));
    }

    /// Repeats, because requests get lost, and a deletion may still be on its way.
    private void restoreAll(int times) {
        indexes()
                .filter(index -> !cluster.topics().exists(cluster.image(), index))
                .forEach(this::restore);
        if (times > 1) cluster.time().afterMs(100, () -> restoreAll(times - 1));
    }

    /// U2: a topic is gone only if it was purged, and then no node has a directory of it.
    private void checkPurged() {
        indexes()
                .filter(index -> !cluster.topics().exists(cluster.image(), index))
                .forEach(index -> {
                    Oracle.check(purged.contains(index), "U2: partition %d was neither restored nor purged", index);
                    for (SimulatedNode node : cluster.nodes()) {
                        List<String> names = node.disk()
                                .list(Objects.requireNonNull(
                                        node.directory(index).getParent()));
                        List<StoredPartition> left = names.stream()
                                .flatMap(name -> PartitionDirectory.identify(name).stream())
                                .filter(stored -> stored.topicId().getLeastSignificantBits() == index)
                                .filter(stored ->
                                        cluster.image().topic(stored.topicId()).isEmpty())
                                .toList();
                        Oracle.check(left.isEmpty(), "U2: node %d still has %s", node.id(), left);
                    }
                });
    }

    private IntStream indexes() {
        return IntStream.range(0, cluster.topics().dataCount());
    }
}
