package io.chronik.server.wiring;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lane;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.lane.ThreadCounts;
import io.chronik.host.liveness.LoadMonitor;
import io.chronik.host.liveness.RunQueue;
import io.chronik.host.names.HostNames;
import io.chronik.net.NetworkMeter;
import io.chronik.net.NetworkSettings;
import io.chronik.net.listener.KafkaListener;
import io.chronik.net.listener.ListenerSecurity;
import io.chronik.net.listener.SocketServer;
import io.chronik.net.peer.NettyPeerNetwork;
import io.chronik.net.peer.PeerAddresses;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.transport.BindFailure;
import io.chronik.net.transport.EventLoops;
import io.chronik.partitions.api.ApiVersionsHandler;
import io.chronik.partitions.api.Apis;
import io.chronik.partitions.api.RequestInterceptor;
import io.chronik.server.api.internal.InternalApis;
import io.chronik.server.impersonation.ImpersonationDispatcher;
import io.chronik.tls.InterNodeTls;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// A node's sockets to other nodes: the internal listener and its outgoing connections. They exist before the node
/// knows its cluster, because it discovers the cluster through them.
///
/// Client load must not delay traffic between nodes. So the listener has its own limits, and everything except
/// this node's own replica fetches runs on dedicated event loops.
final class NodePeers implements AutoCloseable {
    private static final long DRAIN_MS = 100;
    /// How long other nodes get to learn that the cluster now requires TLS.
    private static final long PATIENCE_MS = 10_000;

    private final EventLoops loops;
    private final SocketServer network;
    private final KafkaListener listener;
    private final InternalApis apis;
    private final ApiHandler discovery;
    private final NettyPeerNetwork peers;
    private final LoadMonitor load;
    private final FailureClocks clocks;
    private final ImpersonationDispatcher impersonation = new ImpersonationDispatcher();
    private volatile PeerAddresses addresses = _ -> Optional.empty();
    private volatile Optional<String> clusterId = Optional.empty();

    /// Binds the internal listener. Until [#serve] it answers ApiVersions, and DescribeCluster by `looking`.
    ///
    /// `dataLoops` carry the replicas' fetches and stay the caller's to close, after this.
    NodePeers(NodeConfig config, EventLoops dataLoops, NetworkMeter metrics, InterNodeTls tls, ApiHandler looking)
            throws BindFailure {
        discovery = looking;
        loops = EventLoops.start(ThreadCounts.ofThisProcess().peerLoops());
        load = new LoadMonitor(
                loops.throughAll(),
                new RunQueue(Path.of("/proc")),
                config.cluster().sessionTimeoutMs());
        clocks = FailureClocks.of(config.settings(), load);
        peers = new NettyPeerNetwork(
                config.nodeId(),
                loops,
                dataLoops,
                HostNames.SYSTEM,
                node -> addresses.internalAddress(node),
                () -> clusterId,
                tls,
                load.loadAware());
        apis = new InternalApis(new Apis.Builder(RequestInterceptor.OPEN)
                .forNodes()
                .add(ApiKeys.DESCRIBE_CLUSTER, looking)
                .buildStarting(new ApiVersionsHandler.Identity("", config.nodeId(), () -> 0)));
        network = new SocketServer(loops, settings(config), metrics);
        Listener internal = config.listeners().internal();
        InetSocketAddress bind =
                ListenerAddresses.toBind(internal.bind(), internal.bind().port());
        try {
            listener = network.listen(
                    internal.name(), bind, new ListenerSecurity(SecurityProtocol.PLAINTEXT, tls, impersonation), apis);
        } catch (BindFailure failure) {
            loops.close();
            throw failure;
        }
    }

    /// Connections between nodes have no idle timeout.
    private static NetworkSettings settings(NodeConfig config) {
        NetworkSettings defaults = NetworkSettings.defaults();
        return defaults.withMaxRequestBytes(config.network().maxRequestBytes())
                .withTimes(Long.MAX_VALUE, defaults.frameMs());
    }

    /// The port that the internal listener has got.
    int port() {
        return listener.address().getPort();
    }

    /// Tells another node who this one is, and which cluster it belongs to.
    ApiHandler discovery() {
        return discovery;
    }

    ImpersonationDispatcher impersonation() {
        return impersonation;
    }

    PeerNetwork network() {
        return peers;
    }

    LoadMonitor load() {
        return load;
    }

    FailureClocks clocks() {
        return clocks;
    }

    /// Timers on one of the dedicated event loops.
    Lane clock() {
        return loops.dialer();
    }

    /// The node belongs to a cluster, and knows where the others are.
    void join(String cluster, PeerAddresses known) {
        addresses = known;
        clusterId = Optional.of(cluster);
    }

    /// Replaces the outgoing connections with encrypted ones. Peers replace theirs themselves, because a connection
    /// that the other side closes looks like a crash. Those that are still plaintext after a while are closed.
    void encrypt() {
        peers.renew();
        clock().after(PATIENCE_MS, network::closePlaintextConnections);
    }

    /// From now on the internal listener serves `all`.
    void serve(Apis all) {
        apis.serve(all);
    }

    /// Where this node's own internal listener is reached from here.
    static HostPort local(HostPort bind, int port) {
        return new HostPort(bind.isWildcard() ? "127.0.0.1" : bind.host(), port);
    }

    @Override
    public void close() {
        peers.close();
        network.close(DRAIN_MS);
        loops.close();
    }
}
