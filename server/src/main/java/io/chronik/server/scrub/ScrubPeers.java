package io.chronik.server.scrub;

import io.chronik.admin.extension.Extension;
import io.chronik.server.extension.Extensions;
import io.chronik.server.peer.PeerNetwork;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Calls between the scrubbers of two nodes. Thread-safe.
record ScrubPeers(PeerNetwork network) {
    /// Fails with the peer's error. Empty if it is silent, or does not know `extension`.
    <Q, A> CompletableFuture<Optional<A>> ask(int node, int slot, Extension<Q, A> extension, Q request, int timeoutMs) {
        return Extensions.ask(network.to(node, PeerNetwork.Purpose.SCRUB, slot), extension, request, timeoutMs);
    }
}
