package io.chronik.it.crash;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.crash.TransactionStates.Newest;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;

/// Kills a transaction coordinator at a moment when one of its transactions is in a chosen state.
///
/// Some states last less than a millisecond. So all nodes are paused, and their files show the state of each
/// transaction. If none is in the chosen state, the nodes resume. Only records that all replicas have are
/// considered, because the next coordinator is certain to find those.
final class CoordinatorKills {
    private static final long LIMIT_NS = 60_000_000_000L;

    /// Between two looks, so that clients come to something.
    private static final long LONGEST_PAUSE_NS = 30_000_000;

    /// One time in so many another node hears and says nothing until the killed one is back.
    private static final int WITH_A_SILENT_NODE = 4;

    private final ClusterProcess cluster;
    private final List<String> ids;
    private final SplittableRandom random;
    private final Map<Path, TransactionStates> replicas = new HashMap<>();
    private final Map<TransactionState, Integer> hits = new EnumMap<>(TransactionState.class);

    /// `ids` are those of transactions that go on all the time.
    CoordinatorKills(ClusterProcess cluster, List<String> ids, long seed) {
        this.cluster = cluster;
        this.ids = ids;
        this.random = new SplittableRandom(seed);
        TransactionStates.ALL.forEach(state -> hits.put(state, 0));
    }

    /// Kills one that has a transaction in a state that fewer than `enough` had, or in any if there is none such, and
    /// starts it again.
    void kill(int enough) {
        List<TransactionState> lacking = TransactionStates.ALL.stream()
                .filter(state -> hits(state) < enough)
                .toList();
        int killed = killWith(
                lacking.isEmpty()
                        ? EnumSet.allOf(TransactionState.class)
                        : EnumSet.of(lacking.get(random.nextInt(lacking.size()))));
        List<Integer> others = cluster.others(killed);
        if (!others.isEmpty() && random.nextInt(WITH_A_SILENT_NODE) == 0) {
            others = List.of(others.get(random.nextInt(others.size())));
        }
        others.forEach(other -> cluster.node(other).resume());
        cluster.start(List.of(killed));
        cluster.resume();
    }

    /// The others stand still when it returns.
    private int killWith(Set<TransactionState> wanted) {
        long deadlineNs = System.nanoTime() + LIMIT_NS;
        while (System.nanoTime() < deadlineNs) {
            List<TopicPartitionInfo> partitions =
                    cluster.describe(Topic.TRANSACTION_STATE_TOPIC_NAME).partitions();
            cluster.suspend();
            for (Map.Entry<Integer, Set<TransactionState>> each :
                    byCoordinator(partitions).entrySet()) {
                if (Collections.disjoint(each.getValue(), wanted)) continue;
                int node = each.getKey();
                cluster.node(node).kill();
                // A last write may have come to its end meanwhile.
                byCoordinator(partitions).getOrDefault(node, Set.of()).forEach(this::count);
                return node;
            }
            cluster.resume();
            LockSupport.parkNanos(random.nextLong(LONGEST_PAUSE_NS));
        }
        throw new AssertionError("no transaction was seen to be " + wanted);
    }

    private TransactionStates statesOf(int node, int partition) {
        Path directory = cluster.partitionDirectory(node, Topic.TRANSACTION_STATE_TOPIC_NAME, partition);
        return replicas.computeIfAbsent(directory, TransactionStates::new);
    }

    private void count(TransactionState state) {
        hits.merge(state, 1, Integer::sum);
    }

    private Map<Integer, Set<TransactionState>> byCoordinator(List<TopicPartitionInfo> partitions) {
        Map<Integer, Set<TransactionState>> states = new HashMap<>();
        for (String id : ids) {
            TopicPartitionInfo partition = partitions.get(Utils.abs(id.hashCode()) % partitions.size());
            List<Newest> newest = partition.replicas().stream()
                    .map(replica ->
                            statesOf(replica.id(), partition.partition()).read().get(id))
                    .distinct()
                    .toList();
            if (newest.size() > 1 || newest.getFirst() == null) continue;
            states.computeIfAbsent(partition.leader().id(), _ -> EnumSet.noneOf(TransactionState.class))
                    .add(newest.getFirst().state());
        }
        return states;
    }

    /// How many coordinators were killed that had a transaction in this state.
    int hits(TransactionState state) {
        return hits.getOrDefault(state, 0);
    }

    boolean hadEach(int count) {
        return TransactionStates.ALL.stream().allMatch(state -> hits(state) >= count);
    }

    @Override
    public String toString() {
        return "coordinators killed " + hits;
    }
}
