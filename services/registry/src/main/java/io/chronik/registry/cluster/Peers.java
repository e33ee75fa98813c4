package io.chronik.registry.cluster;

import io.chronik.api.extension.PeerCall;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.protocol.extension.Extension.Reply;
import io.chronik.registry.cluster.PeerMessage.Probe;
import io.chronik.registry.cluster.PeerMessage.Standing;
import io.chronik.registry.store.WaitDeadline;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// Sends [PeerMessage]s to other nodes.
public record Peers(int self, PeerNetwork network) {

    /// Completes with an empty response if the node is starting or runs a release without the registry.
    CompletableFuture<Optional<PeerMessage>> send(
            int nodeId, Purpose purpose, PeerMessage request, WaitDeadline deadline) {
        return new PeerCall<>(PeerCodec.EXTENSION, purpose, Math.max(1, deadline.remainingMs()))
                .exchange(network, nodeId, request)
                .thenApply(Reply::checked);
    }

    /// Blocks until each of `nodeIds`, other than this node, has reported its standing. Returns whether that is
    /// `expected` on all.
    boolean allReport(Standing expected, List<Integer> nodeIds, WaitDeadline deadline, BooleanSupplier canSucceed) {
        Map<Integer, CompletableFuture<Optional<PeerMessage>>> responses = new TreeMap<>();
        for (int nodeId : nodeIds) {
            if (nodeId != self) {
                responses.put(nodeId, send(nodeId, Purpose.REGISTRY_PROBES, new Probe(), deadline));
            }
        }
        return responses.entrySet().stream()
                .allMatch(response -> deadline.await(
                                response.getValue(), "the request to node " + response.getKey(), canSucceed)
                        .orElse(Standing.NO_TOPIC)
                        .equals(expected));
    }
}
