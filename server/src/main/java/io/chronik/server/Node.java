package io.chronik.server;

import static java.util.Objects.requireNonNull;

import io.chronik.security.HttpUsers;
import io.chronik.security.SecurityServices;
import io.chronik.security.api.SecurityAuthorization;
import io.chronik.security.sasl.NodeAuthenticator;
import io.chronik.server.api.Apis;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.authorization.core.CoreAuthorization;
import io.chronik.server.authorization.core.GroupAuthorization;
import io.chronik.server.authorization.core.OffsetAuthorization;
import io.chronik.server.authorization.core.TransactionAuthorization;
import io.chronik.server.config.HostPort;
import io.chronik.server.config.HttpConfig;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.config.sasl.SaslListeners;
import io.chronik.server.controller.ControllerService;
import io.chronik.server.controller.DirectControllerChannel;
import io.chronik.server.controller.ForwardingMetadata;
import io.chronik.server.controller.MetadataService;
import io.chronik.server.controller.PeerProbe;
import io.chronik.server.feature.Lifecycle;
import io.chronik.server.feature.ServingContext;
import io.chronik.server.http.HttpServer;
import io.chronik.server.http.Router;
import io.chronik.server.http.auth.AnonymousAccess;
import io.chronik.server.impersonation.InternalClient;
import io.chronik.server.lane.Lanes;
import io.chronik.server.liveness.LoadAwareClock;
import io.chronik.server.memory.HeapReport;
import io.chronik.server.metrics.NodeMetrics;
import io.chronik.server.net.MaxConnectionsPerIp;
import io.chronik.server.net.NetworkMeter;
import io.chronik.server.net.NetworkSettings;
import io.chronik.server.net.RequestHandler;
import io.chronik.server.net.listener.SocketServer;
import io.chronik.server.net.transport.BindFailure;
import io.chronik.server.net.transport.EventLoops;
import io.chronik.server.partitions.LostReplicaReport;
import io.chronik.server.partitions.PartitionRegistry;
import io.chronik.server.peer.PeerAddresses;
import io.chronik.server.quorum.address.NodeAddress;
import io.chronik.server.quorum.directory.MetadataDirectoryPermissions;
import io.chronik.server.quota.ConnectionOverrides;
import io.chronik.server.replica.UncleanElections;
import io.chronik.server.security.NodeSecurity;
import io.chronik.server.sentinel.SentinelProcess;
import io.chronik.server.startup.Readiness;
import io.chronik.server.startup.StartChecks;
import io.chronik.server.tls.HttpTls;
import io.chronik.server.tls.NodeTls;
import io.chronik.server.watch.NodeWatch;
import io.chronik.server.wiring.ClusterEntry;
import io.chronik.server.wiring.IgnoredSettingsLog;
import io.chronik.server.wiring.InternalListenerApis;
import io.chronik.server.wiring.ListenerAddresses;
import io.chronik.server.wiring.MetadataQuorum;
import io.chronik.server.wiring.NodeApis;
import io.chronik.server.wiring.NodeCoordinators;
import io.chronik.server.wiring.NodeMembership;
import io.chronik.server.wiring.NodeMetricsSource;
import io.chronik.server.wiring.NodePeers;
import io.chronik.server.wiring.NodeReplicas;
import io.chronik.server.wiring.NodeResources;
import io.chronik.server.wiring.OwnHost;
import io.chronik.server.wiring.ReadinessCheck;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One node, from start to stop: opens its parts in order, wires them, and closes them in reverse.
///
/// A fatal failure (a failed sync, broken metadata, an event that threw) is told to `onFatal` once; the process
/// must then end at once and without [#close()], because a clean shutdown would vouch for what is in doubt.
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final long DRAIN_MS = 500;
    /// For the sentinel's JVM to come up; the node serves all the same.
    private static final long SENTINEL_MS = 2_000;

    private final NodeConfig config;
    private final Consumer<Throwable> onFatal;
    private final AtomicBoolean failed = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Lifecycle parts = new Lifecycle();
    private final Map<String, Integer> ports;
    private final Readiness readiness = new Readiness();
    private final UnaryOperator<RequestHandler> beforeRequests;
    private final Router router;
    private volatile @Nullable HttpServer http;
    private volatile @Nullable ServingContext inside;

    private Node(
            NodeConfig config,
            Map<String, Integer> ports,
            Consumer<Throwable> onFatal,
            UnaryOperator<RequestHandler> beforeRequests) {
        this.beforeRequests = beforeRequests;
        this.config = config;
        this.ports = ports;
        this.onFatal = onFatal;
        this.router = new Router(config.nodeId(), readiness::obstacle);
    }

    /// Returns when the node serves. Blocks for the disk.
    ///
    /// @throws StartFailure with one line for the operator; nothing is left open, and nothing has changed on disk
    ///     when a port is taken or the data directory is not this node's
    public static Node start(NodeConfig config, Consumer<Throwable> onFatal) {
        return start(config, onFatal, UnaryOperator.identity());
    }

    /// With something that stands before the requests of all clients, such as the faults that a test asks for.
    public static Node start(
            NodeConfig config, Consumer<Throwable> onFatal, UnaryOperator<RequestHandler> beforeRequests) {
        return start(config, onFatal, beforeRequests, _ -> {});
    }

    /// `addRoutes` is called before the HTTP port opens.
    public static Node start(
            NodeConfig config,
            Consumer<Throwable> onFatal,
            UnaryOperator<RequestHandler> beforeRequests,
            Consumer<Router> addRoutes) {
        Map<String, Integer> ports = StartChecks.freePorts(config);
        StartChecks.dataDirectory(config);
        Node node = new Node(config, ports, onFatal, beforeRequests);
        try {
            addRoutes.accept(node.router);
            node.open();
            return node;
        } catch (Exception failure) {
            node.close();
            throw StartChecks.explained(failure);
        }
    }

    /// The port that each listener of clients is bound to, by the listener's name.
    public Map<String, Integer> ports() {
        return ports;
    }

    /// Where HTTP listens, with the port that it has got, unless it is off.
    public Optional<HostPort> httpAddress() {
        HttpServer served = http;
        if (served == null) return Optional.empty();
        return config.listeners()
                .httpAddress()
                .map(address -> new HostPort(address.host(), served.address().getPort()));
    }

    public ServingContext inside() {
        return requireNonNull(inside);
    }

    private void open() throws Exception {
        config.notices().forEach(notice -> LOG.atWarn().log(notice));
        NodeMetricsSource state = new NodeMetricsSource(config);
        NodeMetrics metrics = new NodeMetrics(state);
        Lanes strands = new Lanes((lane, failure) -> fail("an event on lane " + lane + " failed", failure));
        NodeTls tls;
        SaslListeners sasl;
        try {
            sasl = NodeAuthenticator.readConfig(config);
            tls = NodeTls.open(config, strands, metrics.certificates());
            // Before all that takes time, and the last to close: who watches the process sees what it waits for.
            serveHttp(new NodeRoutes(state, metrics, readiness, failed::get), tls.http(), metrics.network());
        } finally {
            parts.onStop(strands);
        }
        readiness.waitsFor("opening the log directory");
        NodeResources ground = NodeResources.open(config, metrics, strands, tls, parts, this::fail);
        // Not before: a start that is refused says only why.
        httpAddress()
                .ifPresent(
                        address -> LOG.atInfo().addKeyValue("address", address).log("HTTP listening"));
        LoadAwareClock sessions = ground.peers().clocks().sessions();
        metrics.timeoutFactor(sessions::factor);
        SentinelProcess sentinel = parts.onStop(new SentinelProcess(
                config.cluster().sessionTimeoutMs(), sessions::factor, clientPorts(), metrics.sentinel()));
        // A node alone has no peer to wait for and nowhere to send its clients, so it needs neither of these.
        Runnable onPeers = () -> {
            ground.peers().load().start();
            if (config.cluster().sentinel()) sentinel.start();
        };
        // The sentinel's JVM comes up meanwhile.
        if (!config.cluster().bootstrapsAlone()) onPeers.run();
        MetadataQuorum quorum = parts.onStop(
                new ClusterEntry(ground, readiness).enter(failure -> fail("the metadata quorum failed", failure)));
        serve(ground, quorum, state, sasl);
        sentinel.onListening();
        quorum.image().addListener(delta -> {
            if (delta.after().nodes().size() > 1) onPeers.run();
        });
        sentinel.awaitWatched(SENTINEL_MS);
    }

    /// The node has a cluster: it opens its replicas, is counted on by the controller, and takes clients.
    private void serve(NodeResources ground, MetadataQuorum quorum, NodeMetricsSource state, SaslListeners sasl)
            throws Exception {
        Lanes strands = ground.strands();
        NodePeers peers = ground.peers();
        NodeMetrics metrics = ground.metrics();
        ControllerService controller = quorum.controller();
        controller.probeNodesWith(new PeerProbe(peers.network()));
        ListenerAddresses addresses = new ListenerAddresses(
                config.nodeId(), controller, quorum.addresses(), config.listeners(), peers.port());
        PeerAddresses stored = addresses.or(quorum.log()::voterAddress);
        peers.join(
                quorum.identity().clusterId(),
                node -> stored.internalAddress(node)
                        .flatMap(address -> quorum.addresses().route(new NodeAddress(node, address))));

        NodeMembership membership =
                new NodeMembership(ground, quorum, failure -> fail("the controller refuses this node", failure));
        var channel = new DirectControllerChannel(strands.lane("controller channel"), peers.network(), quorum.log());
        NodeReplicas replicas = NodeReplicas.open(ground, membership::nodeEpoch, channel, parts);
        PartitionRegistry registry = replicas.registry();
        MetadataService metadata =
                new ForwardingMetadata(config.nodeId(), controller, channel, quorum.image(), registry::settled);
        metadata.addListener(ground.memory());
        metadata.addListener(new HeapReport(ground.memory().limits(), metadata, strands.lane("heap report")));
        // Before this node is counted on: it knows the rules when clients come.
        AuthorizationTable table = new AuthorizationTable();
        Stream.of(
                        CoreAuthorization.all(),
                        GroupAuthorization.all(),
                        OffsetAuthorization.all(),
                        TransactionAuthorization.all(),
                        SecurityAuthorization.all())
                .flatMap(entries -> entries)
                .forEach(table::add);
        SecurityServices security = parts.onStop(
                new SecurityServices(config, sasl, ground.tls(), metadata, table, strands.lane("audit"), metrics));
        NodeAuthenticator logins = security.authenticator();
        // Before there is a page that tells of the cluster.
        router.authorizeMonitoringWith(security.requestAuthorizer().pages(logins::byPassword));
        NodeCoordinators coordinators =
                parts.onStop(NodeCoordinators.of(ground, replicas, metadata, addresses, security.topicAuthorizer()));
        InternalClient way = new InternalClient(
                NodePeers.local(config.listeners().internal().bind(), peers.port()),
                ground.tls().nodes());
        inside = new ServingContext(
                config,
                way,
                logins,
                security::isAuthorizationEnabled,
                metadata::image,
                readiness::obstacle,
                metrics::producedBytes);
        NodeWatch watch = parts.onStop(new NodeWatch(new NodeWatch.Ground(
                config.nodeId(),
                metrics,
                ground.store(),
                registry,
                coordinators.groups(),
                metadata::image,
                addresses,
                way)));
        state.bind(metadata, replicas, coordinators, watch, quorum.raftMetrics());
        parts.onStop((AutoCloseable) state::unbind);
        registry.addLeadershipListener(metrics.leadership());
        coordinators.elections().forEach(registry::addLeadershipListener);
        metadata.addListener(replicas.throttles());
        metadata.addListener(new IgnoredSettingsLog(LOG::warn));
        metadata.addListener(new MetadataDirectoryPermissions(ground.directory().log()));
        metadata.addListener(new UncleanElections(config.nodeId(), metrics.replication()));
        peers.serve(new InternalListenerApis(
                        config,
                        quorum,
                        registry,
                        addresses,
                        strands,
                        replicas.throttles().leader(),
                        coordinators.handlersOfNodes())
                .build());
        ReadinessCheck entrance =
                new ReadinessCheck(config.nodeId(), metadata, registry, quorum::missingController, membership);
        readiness.dependsOn(() -> entrance.obstacle().or(() -> Optional.of("opening the listeners of clients")));
        readiness.remind(strands.lane("start"));
        membership.enter(
                ListenerAddresses.toRegister(
                        config.listeners(), boundPorts(peers), () -> OwnHost.of(config.cluster(), config.nodeId())),
                registry,
                new LostReplicaReport(config.nodeId(), membership::nodeEpoch, channel));
        replicas.tend(ground);

        NodeApis apis = new NodeApis(ground, metadata, replicas, addresses, coordinators, watch, quorum.identity());
        membership.admitThrough(takeClients(apis, security));
        router.authenticateWith(
                new HttpUsers(logins, security.requestAuthorizer(), metadata::image), AnonymousAccess.of(config));
        watch.start();
        readiness.dependsOn(entrance::obstacle);
        parts.onStop(membership);
    }

    private SocketServer takeClients(NodeApis apis, NodeSecurity security) throws Exception {
        NodeResources ground = apis.ground();
        NodeMetrics metrics = ground.metrics();
        MetadataService metadata = apis.metadata();
        NodeTls tls = ground.tls();
        tls.ofCluster().apply(metadata::image);
        Apis ofClients = apis.ofClients(security);
        SocketServer clients = listen(ground.loops(), security, beforeRequests.apply(ofClients), metrics);
        ground.peers().deputies().serve(security.impersonationQuotas(), ofClients, apis.ofNodes());
        tls.follow(metadata, ground.strands().workers(), () -> {
            clients.closePlaintextConnections();
            ground.peers().encrypt();
        });
        return clients;
    }

    private List<Integer> clientPorts() {
        return config.listeners().clients().stream()
                .map(listener ->
                        ports.getOrDefault(listener.name(), listener.bind().port()))
                .toList();
    }

    private Map<String, Integer> boundPorts(NodePeers peers) {
        Map<String, Integer> bound = new HashMap<>(ports);
        bound.put(config.listeners().internal().name(), peers.port());
        return bound;
    }

    private SocketServer listen(EventLoops loops, NodeSecurity security, RequestHandler apis, NodeMetrics metrics)
            throws Exception {
        SocketServer network = new SocketServer(loops, netSettings(), metrics.network());
        parts.onStop((AutoCloseable) () -> network.close(DRAIN_MS));
        for (var listener : config.listeners().clients()) {
            int port = ports.getOrDefault(listener.name(), listener.bind().port());
            network.listen(
                    listener.name(),
                    ListenerAddresses.toBind(listener.bind(), port),
                    security.forListener(listener),
                    apis);
        }
        return network;
    }

    private void serveHttp(NodeRoutes routes, HttpTls tls, NetworkMeter listener) throws BindFailure {
        HostPort bind = config.listeners().http();
        if (bind == null) return;
        InetSocketAddress address = ListenerAddresses.toBind(bind, bind.port());
        boolean reachable = address.isUnresolved() || !address.getAddress().isLoopbackAddress();
        router.add(routes.routes(reachable));
        http = parts.onStop(HttpServer.start(address, tls, listener, HttpConfig.of(config.settings()), router));
    }

    private NetworkSettings netSettings() {
        var network = config.network();
        NetworkSettings defaults = NetworkSettings.defaults();
        long idleMs = network.idleMs() < 0 ? Long.MAX_VALUE : network.idleMs();
        NetworkSettings settings = defaults.withMaxRequestBytes(network.maxRequestBytes())
                .withConnections(
                        network.maxConnections(),
                        new MaxConnectionsPerIp(
                                network.maxConnectionsPerIp(), ConnectionOverrides.of(config.settings())))
                .withTimes(idleMs, defaults.frameMs());
        return network.maxQueuedBytes() > 0 ? settings.withRequestMemory(network.maxQueuedBytes()) : settings;
    }

    private void fail(String what, Throwable cause) {
        if (!failed.compareAndSet(false, true)) return;
        LOG.atError().setCause(cause).log("fatal: {}; the process stops and acknowledges nothing more", what);
        onFatal.accept(cause);
    }

    /// Stops serving, finishes what was accepted, and leaves a clean data directory. Idempotent.
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) return;
        readiness.waitsFor("stopping");
        parts.close();
    }
}
