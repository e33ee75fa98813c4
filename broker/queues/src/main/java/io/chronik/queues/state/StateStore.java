package io.chronik.queues.state;

import io.chronik.api.history.LogFacts;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.server.share.SharePartitionKey;

/// The stored state of share partitions, as the leader of their topic partition uses it. Any thread.
///
/// A call follows the share coordinator when it moves or loads, for up to a few seconds. Its future completes on any
/// thread, so what depends on it must not block. A failure is one of Kafka's `ApiException`s:
///
/// | Error | Meaning |
/// |---|---|
/// | FENCED_LEADER_EPOCH | A newer leader has read the state. |
/// | FENCED_STATE_EPOCH | The state was reset or deleted after it was read; read it again. |
/// | GROUP_ID_NOT_FOUND | The group has no state for this partition. |
/// | UNKNOWN_TOPIC_OR_PARTITION | The topic was deleted. |
/// | MESSAGE_TOO_LARGE | The state does not fit into one batch of the state topic. Nothing was written. |
/// | COORDINATOR_NOT_AVAILABLE | No coordinator responded in time. A write may or may not have been stored. |
///
/// The calls for one share partition take effect in the order in which they were made: one that has failed is never
/// applied after a later one. So a failed write may be repeated, merged into the next one, or followed by a read.
public interface StateStore {
    /// @param stateEpoch rises with each reset of the offsets
    record Read(int stateEpoch, StoredState state) {}

    /// Returns the committed state, and fences the leaders before `leaderEpoch`. What the state says about records that
    /// `log` has lost is dropped first.
    CompletableFuture<Read> read(SharePartitionKey key, int leaderEpoch, Optional<LogFacts> log);

    /// The committed state, for any replica. It fences nobody.
    ///
    /// @param endOffset a state that starts at or after it comes with only its start offset
    CompletableFuture<Peek> peek(SharePartitionKey key, long endOffset);

    sealed interface Peek {
        record Absent() implements Peek {}

        record Found(StoredState state) implements Peek {}

        /// The coordinator runs an earlier release, which tells no more.
        record StartOnly(long startOffset) implements Peek {}
    }

    /// Completes when `write` is committed, whole. The epochs are those of the last [#read].
    CompletableFuture<Void> write(SharePartitionKey key, int leaderEpoch, int stateEpoch, StateWrite write);

    /// Whether the stored state has these epochs. If not, a write with them is either fenced or stores them.
    CompletableFuture<Boolean> isCurrent(SharePartitionKey key, int leaderEpoch, int stateEpoch);

    /// Tells `listener`, on any thread, of each share partition of this node whose offsets an operator has reset or
    /// deleted. A node that cannot be reached misses that, and is fenced at its next write.
    void onReset(Consumer<SharePartitionKey> listener);
}
