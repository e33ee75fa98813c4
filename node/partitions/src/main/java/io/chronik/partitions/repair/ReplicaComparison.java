package io.chronik.partitions.repair;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the committed batches of a partition's replicas. That finds what no checksum can: a valid batch in the
/// wrong place, such as one that a lost truncation has left behind, or a wrong leader epoch. Its methods block while
/// they read the local log, but do not wait for the other replicas. Stateless.
public final class ReplicaComparison {
    /// How much a caller of [#compare] should read at once.
    public static final int STEP_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaComparison.class);
    private static final Extension<Request, Response> EXTENSION =
            new Extension<>(Tags.PEER_COMPARISON, "scrubs", Request.class, Response.class);
    /// A follower that has compacted less can have far more bytes for the same offsets.
    private static final int MAX_BYTES = 2 * STEP_BYTES;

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

    /// @param confirmedEpochs whether the replica trusts its leader epochs. Empty if it may still get batches
    ///     for these offsets, and from an older release.
    public record Response(boolean same, List<Fingerprint> batches, Optional<Boolean> confirmedEpochs) {
        static final Response ABSTAINS = new Response(false, List.of(), Optional.empty());
    }

    /// The batches `own` of this node, and the responses of the others about them.
    private record Poll(Request request, List<Fingerprint> own, Map<Integer, Response> responses) {
        List<Fingerprint> batchesIn(Response response) {
            return response.same() ? own : response.batches();
        }

        boolean hasOwnRecords(Fingerprint batch) {
            return own.stream().anyMatch(batch::hasRecordsOf);
        }
    }

    private final int nodeId;
    private final PartitionRegistry registry;
    private final PeerNetwork peers;
    private final Executor diskReaders;
    private final PeerCall<Request, Response> call;

    /// `diskReaders` may block. `timeoutMs` is for one request to a replica.
    public ReplicaComparison(
            int nodeId, PartitionRegistry registry, PeerNetwork peers, Executor diskReaders, int timeoutMs) {
        this.nodeId = nodeId;
        this.registry = registry;
        this.peers = peers;
        this.diskReaders = diskReaders;
        this.call = new PeerCall<>(EXTENSION, PeerNetwork.Purpose.SCRUB, timeoutMs);
    }

    /// `own` are the next committed batches of `leader`, at least one. Completes with the contradictions that stay.
    public CompletableFuture<List<Fingerprint>> compare(
            TopicIdPartition id, PartitionView leader, List<Fingerprint> own) {
        return poll(id, leader, leader.assignment().isr(), own).thenCompose(poll -> {
            BatchVote vote = vote(poll, leader, _ -> true);
            return tell(poll, vote.outvoted()).thenApply(_ -> vote.disputed());
        });
    }

    /// A damaged leader epoch can look to a follower as if its leader lacked the committed records from `offset` on.
    /// A majority corrects that, but here replaces no records.
    public CompletableFuture<Void> settleEpochs(TopicIdPartition id, PartitionView follower, long offset) {
        List<Fingerprint> own = read(follower.log(), offset, follower.highWatermark());
        if (own.isEmpty()) return CompletableFuture.completedFuture(null);
        return poll(id, follower, follower.assignment().replicas(), own)
                .thenCompose(poll ->
                        tell(poll, vote(poll, follower, poll::hasOwnRecords).outvoted()));
    }

    /// Compares the unconfirmed leader epochs of the committed offsets [fromOffset, toOffset) within the ISR.
    /// Completes with true if all replicas have taken part, and none needs a repair.
    CompletableFuture<Boolean> confirmEpochs(TopicIdPartition id, PartitionView view, long fromOffset, long toOffset) {
        List<Fingerprint> own = read(view.log(), fromOffset, toOffset);
        if (own.isEmpty()) return CompletableFuture.completedFuture(true);
        return poll(id, view, view.assignment().isr(), own).thenCompose(poll -> {
            BatchVote vote = vote(poll, view, poll::hasOwnRecords);
            Map<Integer, List<Fingerprint>> wrong = vote.outvoted();
            List<Fingerprint> refuted =
                    own.stream().filter(batch -> isRefuted(batch, poll)).toList();
            if (wrong.isEmpty() && !refuted.isEmpty()) wrong = Map.of(nodeId, refuted);
            long finalCount = poll.responses.values().stream()
                    .filter(response ->
                            response.same() || response.confirmedEpochs().isPresent())
                    .count();
            boolean isDone = wrong.isEmpty()
                    && finalCount == view.assignment().replicas().size() - 1;
            if (isDone && !vote.disputed().isEmpty()) {
                LOG.atWarn()
                        .addKeyValue("partition", id)
                        .addKeyValue("offset", vote.disputed().getFirst().baseOffset())
                        .log("replicas have different leader epochs for the same records, and no majority");
            }
            return tell(poll, wrong).thenApply(_ -> isDone);
        });
    }

    /// Without a majority, an unconfirmed epoch that no other replica has yields to a confirmed one. Two replicas
    /// never yield to each other, because each is confirmed only after its own comparison.
    private static boolean isRefuted(Fingerprint batch, Poll poll) {
        Collection<Response> responses = poll.responses.values();
        return responses.stream().noneMatch(response -> poll.batchesIn(response).contains(batch))
                && responses.stream()
                        .anyMatch(response -> response.confirmedEpochs().orElse(false)
                                && response.batches().stream().anyMatch(batch::hasRecordsOf));
    }

    private CompletableFuture<Poll> poll(
            TopicIdPartition id, PartitionView view, List<Integer> nodes, List<Fingerprint> own) {
        Request request = new Request(
                id.topicId().toString(),
                id.topic(),
                id.partition(),
                view.leaderEpoch(),
                own.getFirst().baseOffset(),
                own.getLast().endOffset(),
                Fingerprint.digest(own),
                List.of());
        Map<Integer, CompletableFuture<Response>> asked = new TreeMap<>();
        for (int node : nodes) if (node != nodeId) asked.put(node, ask(node, request));
        return allOf(asked.values())
                .thenApplyAsync(
                        _ -> {
                            Map<Integer, Response> responses = new TreeMap<>();
                            asked.forEach((node, response) -> responses.put(node, response.resultNow()));
                            return new Poll(request, own, responses);
                        },
                        diskReaders);
    }

    private BatchVote vote(Poll poll, PartitionView view, Predicate<Fingerprint> mayVote) {
        Map<Integer, List<Fingerprint>> batches = new TreeMap<>(Map.of(nodeId, poll.own));
        poll.responses.forEach((node, response) -> batches.put(
                node, poll.batchesIn(response).stream().filter(mayVote).toList()));
        if (batches.values().stream().allMatch(poll.own::equals)) return new BatchVote(Map.of(), List.of());
        return BatchVote.of(batches, view.assignment().replicas().size());
    }

    /// Has each node repair its `wrong` batches.
    private CompletableFuture<Void> tell(Poll poll, Map<Integer, List<Fingerprint>> wrong) {
        List<CompletableFuture<Response>> told = new ArrayList<>();
        wrong.forEach((node, batches) -> told.add(ask(node, poll.request.with(batches))));
        return allOf(told);
    }

    private static CompletableFuture<Void> allOf(Collection<CompletableFuture<Response>> responses) {
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Response> ask(int node, Request request) {
        CompletableFuture<Response> response = node == nodeId
                ? CompletableFuture.supplyAsync(() -> respond(request), diskReaders)
                : call.send(peers, node, request);
        return response.exceptionally(_ -> Response.ABSTAINS);
    }

    /// Serves another replica's request.
    public void handle(ClientRequest request) {
        call.respond(request, asked -> {
            try {
                return respond(asked);
            } catch (LogFailure | LogDamaged failure) {
                throw new KafkaStorageException(failure.getMessage(), failure);
            }
        });
    }

    private Response respond(Request request) {
        PartitionView view = registry.readOnly(
                        new TopicIdPartition(Uuid.fromString(request.topicId()), request.partition(), request.topic()))
                .map(ReadOnlyReplica::view)
                .orElse(null);
        if (view == null || view.leaderEpoch() != request.leaderEpoch()) return Response.ABSTAINS;
        for (Fingerprint batch : request.outvoted()) view.log().declareDamaged(batch.baseOffset(), batch.endOffset());
        if (!request.outvoted().isEmpty()) return Response.ABSTAINS;
        // A leader that its followers contradict may never learn the high watermark.
        long endOffset = view.leading() ? view.log().endOffset() : view.highWatermark();
        boolean isConfirmed = !view.log().hasUnconfirmedEpochs();
        List<Fingerprint> own = read(view.log(), request.fromOffset(), Math.min(request.toOffset(), endOffset));
        boolean same = Fingerprint.digest(own) == request.digest();
        boolean isFinal =
                request.toOffset() <= endOffset && view.log().awaitedUnseen().isEmpty();
        return new Response(same, same ? List.of() : own, isFinal ? Optional.of(isConfirmed) : Optional.empty());
    }

    private static List<Fingerprint> read(LogView log, long fromOffset, long toOffset) {
        List<Fingerprint> batches = new ArrayList<>();
        long bytes = 0;
        for (long offset = fromOffset; offset < toOffset && bytes < MAX_BYTES; ) {
            LogView.Verified step = log.verify(
                    offset,
                    toOffset,
                    STEP_BYTES,
                    (buffer, at) -> Fingerprint.of(buffer, at, log).ifPresent(batches::add));
            offset = Math.max(offset + 1, step.nextOffset());
            bytes += step.bytes();
        }
        return batches;
    }
}
