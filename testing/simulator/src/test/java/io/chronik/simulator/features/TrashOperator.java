package io.chronik.simulator.features;

import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.StoredPartition;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.trash.RestoreDecision;
import io.chronik.server.trash.TrashChange;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.Nemesis;
import io.chronik.simulator.SimulatedNode;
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

/// Deletes the topics that the clients write to, and restores them under the same or another name. A second round of
/// faults, without clients, also purges.
public final class TrashOperator implements Activity {
    private static final int PURGING_MS = 600;
    private static final int LAST_FAULT_MS = 200;
    private static final int RESTORE_AGAIN_MS = 150;

    private final Cluster cluster;
    private final SeededRandom chance;
    private final Operator operator;
    private final Nemesis nemesis;
    /// The models of some features cannot follow a topic that changes its id or is purged.
    private final boolean keepsTopics;
    private final Set<Integer> purged = new TreeSet<>();
    private int renameCount;
    private boolean isPurging;

    public TrashOperator(Cluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance("trash");
        this.operator = new Operator(cluster);
        this.nemesis = new Nemesis(cluster, cluster.chance("purges"));
        this.keepsTopics = cluster.scenario().hasAny(Feature.TIERS, Feature.QUEUE, Feature.LINK);
    }

    /// Some seeds have only one short deletion, which leaves the other features time to work.
    @Override
    public void start() {
        int faultsMs = cluster.scenario().faultsMs();
        if (chance.percent(30)) {
            cluster.time().afterMs(chance.between(300, faultsMs - 700), () -> {
                if (hasTrash()) operator.delete(cluster.topics().name(0));
                restoreAll();
            });
        } else {
            operate(faultsMs - LAST_FAULT_MS, false);
            cluster.time().afterMs(faultsMs - LAST_FAULT_MS, this::restoreAll);
        }
    }

    @Override
    public void settle() {
        cluster.awaitThat(
                "U2: a topic is not restored",
                () -> cluster.quorum().isSettled()
                        && cluster.image().trash().topics().isEmpty());
    }

    @Override
    public void finish() {
        cluster.image().trash().deletions().values().stream()
                .flatMap(List::stream)
                .forEach(deletion -> cluster.reached()
                        .add(deletion.outcomes().isEmpty() ? Milestone.UNDELETED : Milestone.MARKER_MISSED_IN_TRASH));
        if (keepsTopics) return;
        isPurging = true;
        nemesis.start();
        operate(cluster.time().nowMs() + PURGING_MS, true);
        cluster.runFor(PURGING_MS);
        nemesis.stop();
        isPurging = false;
        settle();
        cluster.runFor(PURGING_MS);
        cluster.oracle().checkAtRest();
        checkPurged();
    }

    /// Acts at random until `endMs`.
    private void operate(long endMs, boolean purges) {
        cluster.time().afterMs(chance.between(10, purges ? 150 : 500), () -> {
            if (cluster.time().nowMs() >= endMs) return;
            act(purges);
            operate(endMs, purges);
        });
    }

    /// Until the first node has registered, there is no trash.
    private boolean hasTrash() {
        return MetadataVersions.finalized(cluster.image()) >= MetadataVersions.OPERATIONS;
    }

    private void act(boolean purges) {
        if (!hasTrash()) return;
        int index = chance.below(cluster.topics().dataCount());
        TopicIdPartition id = cluster.topics().id(cluster.image(), index);
        if (cluster.topics().exists(cluster.image(), index)) {
            if (chance.percent(25)) deleteAllAndLoseDisk();
            else operator.delete(id.topic());
        } else if (purges && chance.percent(50) && mayPurge()) {
            purged.add(index);
            cluster.reached().add(Milestone.PURGED);
            operator.changeTrash(new TrashChange.Purge(Set.of(id.topic()), Optional.empty()));
        } else {
            restore(index);
        }
    }

    /// Kafka's group coordinator blocks its thread if it learns of a deletion and the purge in one step.
    private boolean mayPurge() {
        return cluster.topics().offsetsCount() == 0
                || cluster.nodes().stream()
                        .flatMap(node -> node.running().stream())
                        .allMatch(running -> running.process().runs()
                                && running.known()
                                        .trash()
                                        .equals(cluster.image().trash()));
    }

    private void deleteAllAndLoseDisk() {
        indexes()
                .forEach(index -> operator.delete(
                        cluster.topics().id(cluster.image(), index).topic()));
        nemesis.loseDisk();
    }

    private void restore(int index) {
        TopicIdPartition id = cluster.topics().id(cluster.image(), index);
        // The clients of coordinators know their topics by name.
        boolean renames = !keepsTopics && !cluster.topics().hasCoordinators();
        String name = renames && chance.percent(40) ? "restored-" + ++renameCount : id.topic();
        // The second half of a topic's id is its index.
        Uuid newId = new Uuid(100L + renameCount, index);
        operator.changeTrash(new TrashChange.Restore(
                new RestoreDecision.Request(id.topicId(), name, newId, Map.of(), false, Map.of(), 0)));
    }

    /// Repeats, because requests get lost, and a deletion may still be on its way.
    private void restoreAll() {
        if (!isPurging)
            indexes()
                    .filter(index -> !cluster.topics().exists(cluster.image(), index))
                    .forEach(this::restore);
        cluster.time().afterMs(RESTORE_AGAIN_MS, this::restoreAll);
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
