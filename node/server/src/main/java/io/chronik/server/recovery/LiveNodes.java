package io.chronik.server.recovery;

import io.chronik.host.config.HostPort;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.host.names.HostNames;
import io.chronik.net.peer.NettyPeerNetwork;
import io.chronik.net.transport.EventLoops;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.membership.PeerClusterQuery;
import io.chronik.tls.ClusterTls;
import io.chronik.tls.InterNodeTls;
import io.chronik.tls.InvalidKeysException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterResponseData;

/// Asks at the internal addresses of the nodes that are said to be lost whether they still run. It uses the survivor's
/// certificate if the cluster has issued one.
final class LiveNodes {
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int ATTEMPTS = 6;

    /// A process that listens at a node's address.
    sealed interface Found {
        NodeAddress at();

        /// `directoryId` is empty for a node of an earlier release.
        record Member(NodeAddress at, QuorumId quorum, Optional<Uuid> directoryId) implements Found {}

        /// It hangs, or needs keys that only the node's configuration has.
        record Silent(NodeAddress at) implements Found {}
    }

    private LiveNodes() {}

    /// Blocks for a few seconds if an address does not respond.
    static List<Found> probe(SurvivorDirectory as, Collection<NodeAddress> nodes) throws IOException {
        InterNodeTls tls = new InterNodeTls();
        try {
            new ClusterTls(as.path(), as.nodeId(), tls).restore();
        } catch (InvalidKeysException e) {
            throw new IOException("cannot use the certificate in " + as.path() + ": " + e.getMessage(), e);
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                EventLoops loops = EventLoops.start(1);
                NettyPeerNetwork network = new NettyPeerNetwork(
                        as.nodeId(),
                        loops,
                        loops,
                        HostNames.SYSTEM,
                        _ -> Optional.empty(),
                        Optional::empty,
                        tls,
                        LoadAwareClock.realTime())) {
            List<CompletableFuture<Optional<Found>>> asked = nodes.stream()
                    .map(node ->
                            CompletableFuture.supplyAsync(() -> probe(new PeerClusterQuery(network), node), threads))
                    .toList();
            return asked.stream().flatMap(found -> found.join().stream()).toList();
        }
    }

    private static Optional<Found> probe(PeerClusterQuery query, NodeAddress node) {
        if (!accepts(node.address())) return Optional.empty();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                return member(
                        node,
                        query.describe(node.address()).toCompletableFuture().join());
            } catch (CompletionException _) {
                // The first requests can time out while this process loads its classes.
            }
        }
        return Optional.of(new Found.Silent(node));
    }

    private static boolean accepts(HostPort address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_TIMEOUT_MS);
            return true;
        } catch (IOException nobody) {
            return false;
        }
    }

    private static Optional<Found> member(NodeAddress node, DescribeClusterResponseData response) {
        if (response.errorCode() != 0) return Optional.of(new Found.Silent(node));
        if (response.clusterId().isEmpty()) return Optional.empty();
        Optional<Uuid> directoryId = response.brokers().size() == 1
                ? Optional.ofNullable(response.brokers().iterator().next().rack())
                        .filter(rack -> rack.matches("[\\w-]{22}"))
                        .map(Uuid::fromString)
                : Optional.empty();
        return Optional.of(new Found.Member(node, QuorumId.parse(response.clusterId()), directoryId));
    }
}
