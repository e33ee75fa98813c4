package io.chronik.search.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.extension.PeerCall;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.response.ErrorResponses;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;

/// Sends [SearchPeerRequest]s to other nodes. Thread-safe.
final class SearchPeers {
    static final PeerCall<SearchPeerRequest, PeerReply> SEARCH = new PeerCall<>(
            PeerReply.EXTENSION, PeerNetwork.Purpose.SEARCH, (int) SearchProcess.SEARCH_TIMEOUT_MS + 15_000);

    private static final PeerCall<SearchPeerRequest, PeerReply> STATUS =
            new PeerCall<>(PeerReply.EXTENSION, PeerNetwork.Purpose.SEARCH_STATUS, 2_000);
    private static final long LIVENESS_CHECK_MS = 200;
    private static final String SILENT = "the node is not responding";

    private final ServiceCluster cluster;

    /// The connections that carry a search. Guarded by this object's monitor.
    private final Map<Integer, BitSet> busySlots = new HashMap<>();

    /// The reason for each node whose last request for copies has failed.
    private final Map<Integer, String> problems = new ConcurrentHashMap<>();

    SearchPeers(ServiceCluster cluster) {
        this.cluster = cluster;
    }

    boolean isLive(int nodeId) {
        return cluster.metadata()
                .image()
                .node(nodeId)
                .filter(node -> !node.fenced())
                .isPresent();
    }

    /// Completes with an empty list if the node does not respond.
    CompletableFuture<List<IndexCopy>> copies(int nodeId, List<Uuid> topicIds) {
        if (!isLive(nodeId)) return CompletableFuture.completedFuture(List.of());
        return STATUS.send(cluster.peers(), nodeId, new SearchPeerRequest.ListCopies(topicIds))
                .exceptionally(SearchPeers::failed)
                .thenApply(reply -> {
                    if (reply instanceof PeerReply.Failed(String reason)) problems.put(nodeId, reason);
                    else problems.remove(nodeId);
                    return reply instanceof PeerReply.Copies(List<IndexCopy> copies) ? copies : List.of();
                });
    }

    /// Why [#copies] has returned nothing of this node.
    String problemOf(int nodeId) {
        return isLive(nodeId) ? problems.getOrDefault(nodeId, SILENT) : SILENT;
    }

    /// Blocks until the node responds, or is fenced.
    PeerReply execute(int nodeId, SearchPeerRequest.Execute request) {
        int slot = takeSlot(nodeId);
        CompletableFuture<PeerReply> reply = SEARCH.onSlot(slot)
                .send(cluster.peers(), nodeId, request)
                .exceptionally(SearchPeers::failed)
                .whenComplete((_, _) -> freeSlot(nodeId, slot));
        while (isLive(nodeId)) {
            Optional<PeerReply> arrived = reply.thenApply(Optional::of)
                    .completeOnTimeout(Optional.empty(), LIVENESS_CHECK_MS, TimeUnit.MILLISECONDS)
                    .join();
            if (arrived.isPresent()) return arrived.get();
        }
        return new PeerReply.Failed("the node is down");
    }

    private synchronized int takeSlot(int nodeId) {
        BitSet busy = busySlots.computeIfAbsent(nodeId, _ -> new BitSet());
        int slot = busy.nextClearBit(0);
        busy.set(slot);
        return slot;
    }

    private synchronized void freeSlot(int nodeId, int slot) {
        busySlots.getOrDefault(nodeId, new BitSet()).clear(slot);
    }

    private static PeerReply failed(Throwable failure) {
        String message = ErrorResponses.causeOf(failure).getMessage();
        return new PeerReply.Failed(PeerCall.isSilence(failure) || message == null ? SILENT : message);
    }
}
