package io.chronik.net.peer;

import io.chronik.base.Backoff;
import io.chronik.host.config.HostPort;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.host.names.HostNames;
import io.chronik.net.tls.OutboundTls;
import io.chronik.net.transport.Dialer;
import io.chronik.net.transport.EventLoops;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The production [PeerNetwork].
public final class NettyPeerNetwork implements PeerNetwork {
    /// These purposes carry as many requests as clients send.
    private static final Set<Purpose> OF_DATA = EnumSet.of(
            Purpose.REPLICA,
            Purpose.TRANSACTIONS,
            Purpose.MARKERS,
            Purpose.SHARE_STATE,
            Purpose.REDRIVE,
            Purpose.CLIENT_WRITES,
            Purpose.CLIENT_READS,
            Purpose.REGISTRY_WRITES,
            Purpose.REGISTRY_READS,
            Purpose.REGISTRY_PROBES);

    /// Their timeouts only detect a silent peer. Those of the others are deadlines that a caller or a peer relies
    /// on.
    private static final Set<Purpose> DETECTING_SILENCE =
            EnumSet.of(Purpose.RAFT, Purpose.HEARTBEAT, Purpose.LEASE, Purpose.PING, Purpose.REPLICA, Purpose.PROBE);

    /// These connections get the client APIs. Those know the cluster by another id after a recovery, so the peer's
    /// identity is not checked; the requests name topics by id.
    private static final Set<Purpose> AS_CLIENT = EnumSet.of(Purpose.CLIENT_WRITES, Purpose.CLIENT_READS);

    private sealed interface Key {
        record Node(int nodeId, Purpose purpose, int slot) implements Key {}

        record Address(HostPort address, Purpose purpose) implements Key {}
    }

    private final int self;
    private final EventLoops loops;
    private final EventLoops dataLoops;
    private final HostNames names;
    private final PeerAddresses addresses;
    private final Supplier<Optional<String>> clusterId;
    private final ConcurrentHashMap<Key, PeerLink> links = new ConcurrentHashMap<>();
    private final OutboundTls tls;
    private final LoadAwareClock clock;
    private volatile boolean closed;
    /// Started with the first request to the controller. Guarded by this.
    private @Nullable EventLoops controllerLoop;

    /// Raft and heartbeat connections run on `loops`, and data connections on `dataLoops`, so that records cannot
    /// delay heartbeats. The caller keeps ownership of both, and closes them after this. `clusterId` is empty until
    /// the cluster is known. `clock` measures how long a peer is silent.
    public NettyPeerNetwork(
            int self,
            EventLoops loops,
            EventLoops dataLoops,
            HostNames names,
            PeerAddresses addresses,
            Supplier<Optional<String>> clusterId,
            OutboundTls tls,
            LoadAwareClock clock) {
        this.tls = tls;
        this.clock = clock;
        this.self = self;
        this.loops = loops;
        this.dataLoops = dataLoops;
        this.names = names;
        this.addresses = addresses;
        this.clusterId = clusterId;
    }

    @Override
    public PeerConnection to(int nodeId, Purpose purpose) {
        return to(nodeId, purpose, 0);
    }

    @Override
    public PeerConnection to(int nodeId, Purpose purpose, int slot) {
        return link(new Key.Node(nodeId, purpose, slot), purpose, () -> addresses.internalAddress(nodeId), nodeId);
    }

    @Override
    public PeerConnection to(HostPort address, Purpose purpose) {
        return link(new Key.Address(address, purpose), purpose, () -> Optional.of(address), PeerIdentity.ANY_NODE);
    }

    private PeerLink link(Key key, Purpose purpose, Supplier<Optional<HostPort>> address, int nodeId) {
        PeerLink link = links.computeIfAbsent(key, _ -> newLink(purpose, address, nodeId));
        if (closed) link.close();
        return link;
    }

    private PeerLink newLink(Purpose purpose, Supplier<Optional<HostPort>> address, int nodeId) {
        EventLoops on = loopsFor(purpose);
        boolean isClient = AS_CLIENT.contains(purpose);
        String clientId = isClient ? PeerIdentity.NODE_AS_CLIENT : "chronik-node-" + self;
        boolean isRollCall = purpose == Purpose.ROLL_CALL;
        int expected = isClient ? PeerIdentity.ANY_NODE : nodeId;
        Dialer dialer = on.dialer(names, tls);
        PeerLink.Timeouts timeouts = new PeerLink.Timeouts(
                clock.on(dialer),
                DETECTING_SILENCE.contains(purpose) ? clock.on(dialer) : dialer,
                purpose == Purpose.HEARTBEAT,
                purpose == Purpose.REPLICA || purpose == Purpose.REPAIR || purpose == Purpose.SCRUB);
        String name = isRollCall ? clientId + ROLL_CALL_SUFFIX : clientId;
        return new PeerLink(
                dialer,
                timeouts,
                isRollCall ? Backoff.OFF : PeerLink.BACKOFF,
                address,
                () -> new PeerIdentity(name, clusterId.get(), expected));
    }

    /// A forwarded request and its response can take long to encode and parse, which neither heartbeats nor records
    /// should wait for.
    private synchronized EventLoops loopsFor(Purpose purpose) {
        if ((purpose != Purpose.CONTROLLER && purpose != Purpose.SEARCH) || closed)
            return OF_DATA.contains(purpose) ? dataLoops : loops;
        if (controllerLoop == null) controllerLoop = EventLoops.start(1);
        return controllerLoop;
    }

    /// Replaces all connections with new ones, without failing a request.
    public void renew() {
        links.values().forEach(PeerLink::renew);
    }

    @Override
    public void close() {
        closed = true;
        links.values().forEach(PeerLink::close);
        EventLoops own;
        synchronized (this) {
            own = controllerLoop;
        }
        if (own != null) own.close();
    }
}
