package io.chronik.server.scrub;

import io.chronik.admin.extension.Extension;
import io.chronik.server.peer.PeerNetwork;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;

/// Calls between the scrubbers of two nodes. Thread-safe.
record ScrubPeers(PeerNetwork network) {
    /// Fails with the peer's error. Empty if it is silent, or does not know `extension`.
    <Q, A> CompletableFuture<Optional<A>> ask(int node, int slot, Extension<Q, A> extension, Q request, int timeoutMs) {
        return network.to(node, PeerNetwork.Purpose.SCRUB, slot)
                .send(new DescribeClusterRequest.Builder(extension.request(request)), timeoutMs)
                .handleAsync(
                        (response, failure) -> {
                            if (failure != null) return Optional.<A>empty();
                            response.release().run();
                            var data = (DescribeClusterResponseData)
                                    response.body().data();
                            if (data.errorCode() != Errors.NONE.code())
                                throw Errors.forCode(data.errorCode()).exception(data.errorMessage());
                            return extension.responseIn(data);
                        },
                        Thread::startVirtualThread)
                .toCompletableFuture();
    }
}
