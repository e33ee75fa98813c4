package io.chronik.server.scrub;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.log.read.LogView;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// Compares a leader's committed batches with those of its in-sync followers. That finds what no checksum can: a
/// valid batch in the wrong place, such as one that a lost truncation has left behind. All methods block.
public final class ReplicaComparison {
    static final PeerCall<Request, Response> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_COMPARISON, "scrubs", Request.class, Response.class),
            PeerNetwork.Purpose.SCRUB,
            10_000);

    /// A follower that has compacted less can have far more bytes for the same offsets.
    private static final int MAX_BYTES = 2 * ScrubPass.STEP_BYTES;

    /// Asks for the batches in [fromOffset, toOffset) unless they have `digest`. With `outvoted`, it tells the
    /// replica to repair those instead.
    public record Request(
            String topicId,
            String topic,
            int partition,
            int leaderEpoch,
            long fromOffset,
            long toOffset,
            long digest,
            List<Fingerprint> outvoted) {
        Request with(List<Fingerprint> wrong) {
            return new Request(topicId, topic, partition, leaderEpoch, fromOffset, toOffset, digest, wrong);
        }
    }

    public record Response(boolean same, List<Fingerprint> batches) {
        static final Response ABSTAINS = new Response(false, List.of());
    }

    private final int nodeId;
    private final PartitionRegistry registry;
    private final PeerNetwork peers;

    ReplicaComparison(int nodeId, PartitionRegistry registry, PeerNetwork peers) {
        this.nodeId = nodeId;
        this.registry = registry;
        this.peers = peers;
    }

    /// `own` are the next committed batches of `leader`, at least one. Returns the contradictions that stay.
    List<Fingerprint> compare(TopicIdPartition id, PartitionView leader, List<Fingerprint> own) {
        return vote(id, leader, leader.assignment().isr(), own, _ -> true);
    }

    /// A damaged leader epoch can look to a follower as if its leader lacked the committed records from `offset` on.
    /// A majority corrects that, but here replaces no records.
    void settleEpochs(TopicIdPartition id, PartitionView follower, long offset) {
        List<Fingerprint> own = read(follower.log(), offset, follower.highWatermark());
        if (own.isEmpty()) return;
        var _ = vote(
                id,
                follower,
                follower.assignment().replicas(),
                own,
                batch -> own.stream().anyMatch(batch::hasRecordsOf));
    }

    private List<Fingerprint> vote(
            TopicIdPartition id,
            PartitionView view,
            List<Integer> nodes,
            List<Fingerprint> own,
            Predicate<Fingerprint> mayVote) {
        Request request = new Request(
                id.topicId().toString(),
                id.topic(),
                id.partition(),
                view.leaderEpoch(),
                own.getFirst().baseOffset(),
                own.getLast().endOffset(),
                Fingerprint.digest(own),
                List.of());
        Map<Integer, List<Fingerprint>> batches = new TreeMap<>();
        for (int node : nodes) {
            Response response = node == nodeId ? new Response(true, List.of()) : ask(node, request);
            batches.put(
                    node,
                    response.same()
                            ? own
                            : response.batches().stream().filter(mayVote).toList());
        }
        if (batches.values().stream().allMatch(own::equals)) return List.of();
        BatchVote vote = BatchVote.of(batches, view.assignment().replicas().size());
        vote.outvoted().forEach((node, wrong) -> {
            var _ = ask(node, request.with(wrong));
        });
        return vote.disputed();
    }

    private Response ask(int node, Request request) {
        if (node == nodeId) return respond(request);
        return CALL.trySend(peers, node, request).join().orElse(Response.ABSTAINS);
    }

    Response respond(Request request) {
        PartitionView view = registry.find(
                        new TopicIdPartition(Uuid.fromString(request.topicId()), request.partition(), request.topic()))
                .map(Partition::view)
                .orElse(null);
        if (view == null || view.leaderEpoch() != request.leaderEpoch()) return Response.ABSTAINS;
        for (Fingerprint batch : request.outvoted()) view.log().declareDamaged(batch.baseOffset(), batch.endOffset());
        if (!request.outvoted().isEmpty()) return Response.ABSTAINS;
        // A leader that its followers contradict may never learn the high watermark.
        long endOffset = view.leading() ? view.log().endOffset() : view.highWatermark();
        List<Fingerprint> own = read(view.log(), request.fromOffset(), Math.min(request.toOffset(), endOffset));
        return Fingerprint.digest(own) == request.digest() ? new Response(true, List.of()) : new Response(false, own);
    }

    private static List<Fingerprint> read(LogView log, long fromOffset, long toOffset) {
        List<Fingerprint> batches = new ArrayList<>();
        long bytes = 0;
        for (long offset = fromOffset; offset < toOffset && bytes < MAX_BYTES; ) {
            LogView.Verified step = log.verify(
                    offset,
                    toOffset,
                    ScrubPass.STEP_BYTES,
                    (buffer, at) -> Fingerprint.of(buffer, at).ifPresent(batches::add));
            offset = Math.max(offset + 1, step.nextOffset());
            bytes += step.bytes();
        }
        return batches;
    }
}
