package io.chronik.replication;

import io.chronik.replication.fetch.FetchPoint;
import io.chronik.replication.isr.IsrProposal;
import org.apache.kafka.common.TopicIdPartition;

/// A partition's requests to other nodes. The methods are called on its lane and must not block. A result is never
/// delivered during the call, and may be late or never arrive.
public interface PartitionPeers {
    /// Fetches from the leader at `point`, replacing any earlier fetch of this partition. The fetch is retried over
    /// new connections until its result is delivered to [Partition#onFetched].
    void fetchNext(Partition partition, FetchPoint point);

    void stopFetching(TopicIdPartition id);

    /// Sends the proposal to the controller. Its outcome is delivered once to [Partition#onIsrProposalResult].
    void proposeIsr(Partition partition, IsrProposal proposal);

    /// Whether the controller would reject every ISR that adds `member`, as far as this node's metadata says.
    default boolean isFenced(IsrProposal.Member member) {
        return false;
    }

    /// For metrics: an unclean election has lost the records [fromOffset, toOffset), which this replica knew to be
    /// committed.
    default void onCommittedLost(TopicIdPartition id, long fromOffset, long toOffset) {}
}
