package io.chronik.partitions;

import io.chronik.replication.Partition;
import io.chronik.replication.PartitionPeers;
import io.chronik.replication.fetch.FetchPoint;
import io.chronik.replication.isr.IsrProposal;
import io.chronik.replication.isr.IsrProposalResult;
import org.apache.kafka.common.TopicIdPartition;

/// The peers of a node that reaches nobody: fetches get no response, and ISR proposals have an unknown outcome.
public final class NoPeers implements PartitionPeers {
    @Override
    public void fetchNext(Partition partition, FetchPoint point) {}

    @Override
    public void stopFetching(TopicIdPartition id) {}

    @Override
    public void proposeIsr(Partition partition, IsrProposal proposal) {
        partition.lane().execute(() -> partition.onIsrProposalResult(proposal, new IsrProposalResult.Unknown()));
    }
}
