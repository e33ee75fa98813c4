package io.chronik.queues.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.SharePartitionKey;

/// Rejects the calls of a partition's leader that Kafka's epochs let through but that are out of date: one that was
/// given up and arrives after its successor, and a write that rests on a read from before a reset.
///
/// This is kept in memory only, for one leader epoch of one partition of the state topic. A call names the epoch that
/// it was sent to, so a late one cannot pass at the next coordinator, which knows nothing of its successor. Used by
/// the operations of one [StateShard].
final class CallOrder {
    /// @param coordinatorEpoch the leader epoch of the state topic's partition, as the caller knows it
    /// @param sequence rises with each call of a node, and stays the same when the call is repeated
    record Stamp(int coordinatorEpoch, long sequence) {}

    private record Latest(int leaderEpoch, long sequence) {}

    private final int coordinatorEpoch;
    private final Map<SharePartitionKey, Latest> latest = new HashMap<>();
    private final Set<SharePartitionKey> unreadSinceReset = new HashSet<>();

    CallOrder(int coordinatorEpoch) {
        this.coordinatorEpoch = coordinatorEpoch;
    }

    /// @throws org.apache.kafka.common.errors.NotCoordinatorException if the call was meant for another epoch
    void checkEpoch(Stamp stamp) {
        if (stamp.coordinatorEpoch() != coordinatorEpoch) throw Errors.NOT_COORDINATOR.exception();
    }

    /// @throws org.apache.kafka.common.errors.FencedStateEpochException if the call is out of date
    void onRead(SharePartitionKey key, int leaderEpoch, Stamp stamp) {
        if (advance(key, leaderEpoch, stamp)) unreadSinceReset.remove(key);
    }

    /// Throws as [#onRead] does.
    void onWrite(SharePartitionKey key, int leaderEpoch, Stamp stamp) {
        if (unreadSinceReset.contains(key)) throw Errors.FENCED_STATE_EPOCH.exception();
        advance(key, leaderEpoch, stamp);
    }

    /// False for an earlier leader, which Kafka's shard fences.
    private boolean advance(SharePartitionKey key, int leaderEpoch, Stamp stamp) {
        Latest last = latest.get(key);
        if (last != null && leaderEpoch < last.leaderEpoch()) return false;
        if (last != null && leaderEpoch == last.leaderEpoch() && stamp.sequence() < last.sequence()) {
            throw Errors.FENCED_STATE_EPOCH.exception("A later call has overtaken this one.");
        }
        latest.put(key, new Latest(leaderEpoch, stamp.sequence()));
        return true;
    }

    /// A group that was deleted and created again may have its old state epoch.
    void onInitialized(SharePartitionKey key) {
        unreadSinceReset.add(key);
    }

    void onDeleted(SharePartitionKey key) {
        latest.remove(key);
        unreadSinceReset.remove(key);
    }
}
