package io.chronik.quorum.membership;

import io.chronik.base.Tags;
import io.chronik.host.config.HostPort;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.net.peer.TaggedFields;
import io.chronik.quorum.membership.StaticBootstrap.PeerState;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Asks the node at a configured address which cluster it belongs to. The tag asks for [ClusterDiscovery#response],
/// with
/// the [QuorumId] as the cluster id. An earlier release ignores it.
public record PeerClusterQuery(PeerNetwork network) implements ClusterDiscovery.Query {
    private static final int TIMEOUT_MS = 1_000;

    @Override
    public CompletionStage<PeerState> send(HostPort address) {
        return describe(address).thenApply(ClusterDiscovery::read);
    }

    public CompletionStage<DescribeClusterResponseData> describe(HostPort address) {
        return send(network.to(address, Purpose.PROBE), request());
    }

    static DescribeClusterRequestData request() {
        return TaggedFields.add(new DescribeClusterRequestData(), Tags.PEER_CLUSTER_QUERY, new byte[0]);
    }

    static CompletionStage<DescribeClusterResponseData> send(
            PeerConnection connection, DescribeClusterRequestData request) {
        return connection
                .send(new DescribeClusterRequest.Builder(request), TIMEOUT_MS)
                .thenApply(answer -> {
                    try {
                        return ((DescribeClusterResponse) answer.body()).data();
                    } finally {
                        answer.release().run();
                    }
                });
    }
}
