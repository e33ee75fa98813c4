package io.chronik.metadata.controller.recovery;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/// Decides how a recovery ends the transactions that are open in the surviving logs.
///
/// The coordinator's log and a partition's log may have survived to different points in time, so a commit in the former
/// need not be that of the transaction which is open in the latter. A transaction is committed only if it provably is,
/// and is otherwise aborted: aborted records must never become visible.
public final class TransactionOutcomes {

    /// The last state of a transactional id in `__transaction_state`.
    ///
    /// @param bumpsEpoch whether each commit and abort increases the producer epoch (KIP-890)
    /// @param partitions those that may still lack the marker
    public record CoordinatorState(
            String transactionalId,
            long producerId,
            short producerEpoch,
            boolean commits,
            boolean bumpsEpoch,
            Set<TopicPartition> partitions) {
        public CoordinatorState {
            partitions = Set.copyOf(partitions);
        }
    }

    private record Known(CoordinatorState state, boolean inSync) {}

    private final Map<Long, Known> byProducerId = new HashMap<>();

    /// `source` is the partition of `__transaction_state` that `state` was read from.
    public void add(CoordinatorState state, RecoveredPartition source) {
        byProducerId.put(state.producerId(), new Known(state, isInSync(source)));
    }

    public Optional<String> transactionalId(long producerId) {
        return Optional.ofNullable(byProducerId.get(producerId))
                .map(known -> known.state().transactionalId());
    }

    public boolean commits(Survivor.OpenTransaction open, RecoveredPartition partition) {
        Known known = byProducerId.get(open.producerId());
        if (known == null || !known.state().commits()) return false;
        CoordinatorState state = known.state();
        // A replica that fell behind may end with a decision that was never committed. Its completion proves it.
        boolean isDecided = known.inSync() || state.partitions().isEmpty();
        if (state.bumpsEpoch()) return isDecided && state.producerEpoch() == open.producerEpoch() + 1;
        // Many transactions share this epoch. It is the same one only if neither log has missed anything.
        return state.producerEpoch() == open.producerEpoch()
                && state.partitions().contains(partition.id().topicPartition())
                && known.inSync()
                && isInSync(partition);
    }

    private static boolean isInSync(RecoveredPartition partition) {
        return partition.status() == RecoveredPartition.Status.IN_SYNC;
    }
}
