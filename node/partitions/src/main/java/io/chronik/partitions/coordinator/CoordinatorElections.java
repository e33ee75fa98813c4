package io.chronik.partitions.coordinator;

import io.chronik.coordinators.ElectionListener;
import io.chronik.partitions.LeadershipListener;
import io.chronik.replication.HighWatermarkListener;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Tells a coordinator which partitions of its topic this node leads.
///
/// A new leader may hold committed records that it does not yet know to be committed. A coordinator that loaded
/// without them would return older offsets than were acknowledged. So an election is passed on only when the
/// partition [serves the latest records][PartitionView#servesLatest()]; until then requests fail with
/// COORDINATOR_LOAD_IN_PROGRESS. A resignation is passed on at once, and so is the end of an epoch after which the
/// same replica stays leader.
final class CoordinatorElections implements LeadershipListener {
    private final String topic;
    private final ElectionListener coordinator;
    /// Keyed by partition number, as the coordinator counts. Guarded by this.
    private final Map<Integer, Gate> gates = new HashMap<>();

    CoordinatorElections(String topic, ElectionListener coordinator) {
        this.topic = topic;
        this.coordinator = coordinator;
    }

    @Override
    public void onLeading(ReadOnlyReplica partition, int leaderEpoch) {
        if (!isOurs(partition)) return;
        Gate gate = new Gate(partition, leaderEpoch);
        replace(gate);
        partition.addListener(gate);
    }

    /// When the same replica leads on in a new epoch, the coordinator begins anew as well: it would keep what it
    /// has, but hears of high watermarks only in the epoch in which it was loaded. The topic may have been deleted
    /// and made again: epochs of different topics can not be compared.
    private synchronized void replace(Gate gate) {
        Gate before = gates.put(gate.partition.id().partition(), gate);
        if (before == null) return;
        boolean same = before.topicId().equals(gate.topicId());
        coordinator.onResignation(
                gate.partition.id().partition(), same ? OptionalInt.of(gate.leaderEpoch) : OptionalInt.empty());
    }

    @Override
    public void onNotLeading(ReadOnlyReplica partition, int leaderEpoch) {
        if (!isOurs(partition)) return;
        resign(partition, leaderEpoch);
    }

    /// Late news of a topic that was deleted must not end its successor.
    private synchronized void resign(ReadOnlyReplica partition, int leaderEpoch) {
        Gate gate = gates.get(partition.id().partition());
        if (gate != null && !gate.topicId().equals(partition.id().topicId())) return;
        gates.remove(partition.id().partition());
        coordinator.onResignation(partition.id().partition(), OptionalInt.of(leaderEpoch));
    }

    private boolean isOurs(ReadOnlyReplica partition) {
        return partition.id().topic().equals(topic);
    }

    /// Unless another election or a resignation was first.
    private synchronized void elect(Gate gate) {
        @Nullable Gate present = gates.get(gate.partition.id().partition());
        if (present == null || !present.isSame(gate)) return;
        coordinator.onElection(gate.topicId(), gate.partition.id().partition(), gate.leaderEpoch);
    }

    /// One election that waits to be told; on the partition's lane.
    private final class Gate implements HighWatermarkListener {
        private final ReadOnlyReplica partition;
        private final int leaderEpoch;

        Gate(ReadOnlyReplica partition, int leaderEpoch) {
            this.partition = partition;
            this.leaderEpoch = leaderEpoch;
        }

        Uuid topicId() {
            return partition.id().topicId();
        }

        boolean isSame(Gate other) {
            return topicId().equals(other.topicId()) && leaderEpoch == other.leaderEpoch;
        }

        @Override
        public void onChange(PartitionView view) {
            boolean over = !view.leading() || view.leaderEpoch() != leaderEpoch;
            if (!over && !view.servesLatest()) return;
            partition.removeListener(this);
            if (!over) elect(this);
        }
    }
}
