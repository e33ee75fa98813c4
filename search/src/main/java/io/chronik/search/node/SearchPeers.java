package io.chronik.search.node;

import io.chronik.server.feature.ClusterContext;
import io.chronik.server.peer.PeerConnection;
import io.chronik.server.peer.PeerNetwork;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;

/// Sends [PeerRequest]s to other nodes. Thread-safe.
final class SearchPeers {
    private static final int STATUS_TIMEOUT_MS = 2_000;
    private static final int SEARCH_TIMEOUT_MS = (int) SearchProcess.SEARCH_TIMEOUT_MS + 15_000;
    private static final long LIVENESS_CHECK_MS = 200;
    private static final String SILENT = "the node is not responding";

    private final ClusterContext cluster;

    /// The connections that carry a search. Guarded by this object's monitor.
    private final Map<Integer, BitSet> busySlots = new HashMap<>();

    /// The reason for each node whose last request for copies has failed.
    private final Map<Integer, String> problems = new ConcurrentHashMap<>();

    SearchPeers(ClusterContext cluster) {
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
        PeerConnection connection = cluster.peers().to(nodeId, PeerNetwork.Purpose.SEARCH_STATUS);
        return send(connection, new PeerRequest.ListCopies(topicIds), STATUS_TIMEOUT_MS)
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
    PeerReply execute(int nodeId, PeerRequest.Execute request) {
        int slot = takeSlot(nodeId);
        CompletableFuture<PeerReply> reply = send(
                        cluster.peers().to(nodeId, PeerNetwork.Purpose.SEARCH, slot), request, SEARCH_TIMEOUT_MS)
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

    /// The response may be large, so it is not parsed on the event loop that receives it.
    private static CompletableFuture<PeerReply> send(PeerConnection connection, PeerRequest request, int timeoutMs) {
        return connection
                .send(new DescribeClusterRequest.Builder(PeerReply.EXTENSION.request(request)), timeoutMs)
                .thenApplyAsync(
                        response -> {
                            response.release().run();
                            var carrier = (DescribeClusterResponseData)
                                    response.body().data();
                            String problem = carrier.errorCode() == Errors.NONE.code()
                                    ? "the node's release has no search"
                                    : Objects.requireNonNullElse(carrier.errorMessage(), SILENT);
                            return PeerReply.EXTENSION
                                    .responseIn(carrier)
                                    .orElseGet(() -> new PeerReply.Failed(problem));
                        },
                        Thread::startVirtualThread)
                .exceptionally(_ -> new PeerReply.Failed(SILENT))
                .toCompletableFuture();
    }
}
