package io.chronik.quorum.address;

import io.chronik.host.config.HostPort;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.quorum.NodeIdentity;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/// Whether a node with the cluster id and node id of `identity` runs at an address. An ApiVersions request that names
/// both is rejected by every other node (KIP-1242), and changes nothing where it arrives. Blocks until the timeout.
public record NodeIdentityProbe(PeerNetwork peers, NodeIdentity identity) implements Predicate<HostPort> {
    private static final int TIMEOUT_MS = 1_500;

    @Override
    public boolean test(HostPort address) {
        ApiVersionsRequestData request = new ApiVersionsRequestData()
                .setClientSoftwareName("chronik")
                .setClientSoftwareVersion("node")
                .setClusterId(identity.internalClusterId())
                .setNodeId(identity.nodeId());
        short version = ApiKeys.API_VERSIONS.latestVersion(false);
        return peers.to(address, Purpose.PROBE)
                .send(new ApiVersionsRequest.Builder(request, version, version), TIMEOUT_MS)
                .thenApply(answer -> {
                    answer.release().run();
                    return ((ApiVersionsResponse) answer.body()).data().errorCode() == Errors.NONE.code();
                })
                .exceptionally(nobody -> false)
                .toCompletableFuture()
                .join();
    }
}
