package io.chronik.partitions.replica;

import io.chronik.base.Lane;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionPeers;
import io.chronik.replication.fetch.FetchPoint;
import io.chronik.replication.isr.IsrProposal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicIdPartition;

/// The [PartitionPeers] of a node: one [ReplicaFetcher] per leader node, and ISR proposals to the controller.
/// Thread-safe; the calls for one partition come from its lane.
public final class ReplicaFetchers implements PartitionPeers, AutoCloseable {
    private final int self;
    private final LongSupplier nodeEpoch;
    private final PeerNetwork network;
    private final Function<String, Lane> lanes;
    private final ReplicaFetchSettings settings;
    private final IsrProposals proposals;
    private final ReplicationMeter meter;
    private final ReplicationThrottle throttle;

    /// Keyed by leader id. An unused fetcher does no work, so it is never removed.
    private final Map<Integer, ReplicaFetcher> fetchers = new ConcurrentHashMap<>();

    /// The fetcher that each partition currently uses.
    private final Map<TopicIdPartition, ReplicaFetcher> fetcherOf = new ConcurrentHashMap<>();

    /// `nodeEpoch` supplies this node's broker epoch. `throttle` limits what this node fetches.
    public ReplicaFetchers(
            int self,
            LongSupplier nodeEpoch,
            PeerNetwork network,
            Function<String, Lane> lanes,
            ReplicaFetchSettings settings,
            IsrProposals proposals,
            ReplicationMeter meter,
            ReplicationThrottle throttle) {
        this.self = self;
        this.nodeEpoch = nodeEpoch;
        this.network = network;
        this.lanes = lanes;
        this.settings = settings;
        this.proposals = proposals;
        this.meter = meter;
        this.throttle = throttle;
    }

    @Override
    public void fetchNext(Partition partition, FetchPoint point) {
        ReplicaFetcher fetcher = fetcherOf.get(partition.id());
        if (fetcher == null || fetcher.leader() != point.leader()) {
            stopFetching(partition.id());
            fetcher = fetchers.computeIfAbsent(point.leader(), this::fetcher);
            fetcherOf.put(partition.id(), fetcher);
        }
        fetcher.fetch(partition, point);
    }

    private ReplicaFetcher fetcher(int leader) {
        return new ReplicaFetcher(
                self,
                leader,
                nodeEpoch,
                network.to(leader, PeerNetwork.Purpose.REPLICA),
                lanes.apply("fetcher from node " + leader),
                settings,
                meter,
                throttle);
    }

    @Override
    public void stopFetching(TopicIdPartition id) {
        ReplicaFetcher fetcher = fetcherOf.remove(id);
        if (fetcher != null) fetcher.stop(ReplicaKey.of(id));
    }

    @Override
    public void onCommittedLost(TopicIdPartition id, long fromOffset, long toOffset) {
        meter.onCommittedLost(toOffset - fromOffset);
    }

    @Override
    public void proposeIsr(Partition partition, IsrProposal proposal) {
        proposals.propose(partition, proposal);
    }

    @Override
    public boolean isFenced(IsrProposal.Member member) {
        return proposals.isFenced(member);
    }

    /// Stops fetching. Late responses are dropped.
    @Override
    public void close() {
        fetchers.values().forEach(ReplicaFetcher::close);
    }
}
