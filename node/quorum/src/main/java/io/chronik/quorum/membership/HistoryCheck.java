package io.chronik.quorum.membership;

import io.chronik.host.config.HostPort;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.directory.CommitMark;
import io.chronik.quorum.directory.PeerQuorumQuery;
import io.chronik.quorum.directory.StaleDiskCheck;
import io.chronik.quorum.transport.ElectionFloor;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/// Compares a starting node's committed metadata with that of the other nodes, before it joins the quorum
/// (`docs/design/metadata.md`). What they have committed raises `floor`. If one of them leads, it must have what
/// this node has committed.
public record HistoryCheck(NodeIdentity identity, PeerNetwork network, ElectionFloor floor) {
    private static final int TIMEOUT_MS = 1_000;
    private static final int FETCH_BYTES = 64 << 10;

    public enum Verdict {
        /// No leader has responded.
        UNKNOWN,
        /// The leader has the mark, or a snapshot that does not contradict it.
        SHARED,
        FORGOTTEN
    }

    /// Completes with the first leader's verdict, or when all `peers` have responded or timed out. It never fails.
    public CompletableFuture<Verdict> run(CommitMark own, Collection<HostPort> peers) {
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        CompletableFuture<?>[] asked = peers.stream()
                .map(peer -> ask(peer, own)
                        .thenAccept(found -> {
                            if (found != Verdict.UNKNOWN) verdict.complete(found);
                        })
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(asked).whenComplete((_, _) -> verdict.complete(Verdict.UNKNOWN));
        return verdict;
    }

    private CompletionStage<Verdict> ask(HostPort peer, CommitMark own) {
        return new PeerClusterQuery(network).describe(peer).thenCompose(response -> {
            if (!response.clusterId().equals(identity.internalClusterId())) return unknown();
            raiseFloor(response);
            return new PeerQuorumQuery(network)
                    .send(peer)
                    .thenCompose(quorum -> StaleDiskCheck.ofLeader(quorum)
                            .findFirst()
                            .map(state -> askLeader(peer, state.leaderEpoch(), own))
                            .orElseGet(HistoryCheck::unknown));
        });
    }

    private void raiseFloor(DescribeClusterResponseData response) {
        CommitMark.in(response)
                .ifPresent(mark -> response.brokers().forEach(node -> floor.raise(node.brokerId(), mark.leastEnd())));
    }

    private static CompletionStage<Verdict> unknown() {
        return CompletableFuture.completedStage(Verdict.UNKNOWN);
    }

    /// Fetches the marked batch as no replica, which changes nothing on the leader.
    private CompletionStage<Verdict> askLeader(HostPort leader, int leaderEpoch, CommitMark own) {
        if (leaderEpoch < own.epoch()) return CompletableFuture.completedStage(Verdict.FORGOTTEN);
        var partition = new FetchRequestData.FetchPartition()
                .setCurrentLeaderEpoch(leaderEpoch)
                .setLastFetchedEpoch(own.epoch())
                .setFetchOffset(own.offset());
        var topic = new FetchRequestData.FetchTopic()
                .setTopicId(Uuid.METADATA_TOPIC_ID)
                .setPartitions(List.of(partition));
        FetchRequestData fetch = new FetchRequestData()
                .setTopics(List.of(topic))
                .setClusterId(identity.internalClusterId())
                .setMaxBytes(FETCH_BYTES);
        return network.to(leader, Purpose.PROBE)
                .send(new FetchRequest.SimpleBuilder(own.addTo(fetch)), TIMEOUT_MS)
                .thenApply(response -> {
                    try {
                        return verdict(((FetchResponse) response.body()).data(), own);
                    } finally {
                        response.release().run();
                    }
                });
    }

    static Verdict verdict(FetchResponseData response, CommitMark own) {
        if (own.isForgottenIn(response, true)) return Verdict.FORGOTTEN;
        Optional<FetchResponseData.PartitionData> fetched = response.responses().stream()
                .map(FetchResponseData.FetchableTopicResponse::partitions)
                .flatMap(List::stream)
                .filter(partition -> partition.errorCode() == Errors.NONE.code())
                .findFirst();
        if (fetched.isEmpty()) return Verdict.UNKNOWN;
        if (fetched.get().snapshotId().endOffset() >= 0) return Verdict.SHARED;
        if (FetchResponse.isDivergingEpoch(fetched.get())) return Verdict.FORGOTTEN;
        var batches = FetchResponse.recordsOrFail(fetched.get()).batches().iterator();
        if (!batches.hasNext()) return Verdict.UNKNOWN;
        RecordBatch batch = batches.next();
        return own.equals(new CommitMark(batch.baseOffset(), batch.partitionLeaderEpoch(), batch.maxTimestamp()))
                ? Verdict.SHARED
                : Verdict.FORGOTTEN;
    }
}
