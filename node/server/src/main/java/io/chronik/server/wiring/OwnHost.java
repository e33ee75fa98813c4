package io.chronik.server.wiring;

import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.names.HostNames;
import io.chronik.host.names.Lookup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Chooses the address that a node registers when it listens on all interfaces and advertises none: the local
/// address of its route to the other nodes.
final class OwnHost {
    /// Reserved for documentation (RFC 5737): the way there is the way to anywhere.
    private static final InetAddress ANYWHERE = InetAddress.ofLiteral("192.0.2.1");

    private static final int DISCARD_PORT = 9;

    private static final long PATIENCE_MS = 250;
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    private OwnHost() {}

    /// The address on the way to one of the cluster's other nodes, else on the way to anywhere, else loopback.
    /// A name that is slow to resolve is waited for only if no other resolves.
    static String of(ClusterConfig cluster, int nodeId) {
        return of(cluster, nodeId, Long.MAX_VALUE);
    }

    private static String of(ClusterConfig cluster, int nodeId, long maxWaitMs) {
        List<HostPort> ways = new ArrayList<>(cluster.members());
        cluster.initialVoters().forEach((id, address) -> {
            if (id != nodeId) ways.add(address);
        });
        List<Lookup> lookups =
                ways.stream().map(way -> HostNames.SYSTEM.lookUp(way.host())).toList();
        return towardsAny(lookups, PATIENCE_MS)
                .or(() -> towardsAny(lookups, maxWaitMs))
                .or(() -> towards(ANYWHERE))
                .orElse(InetAddress.getLoopbackAddress())
                .getHostAddress();
    }

    private static Optional<InetAddress> towardsAny(List<Lookup> lookups, long maxWaitMs) {
        for (Lookup lookup : lookups) {
            Optional<InetAddress> local = resolved(lookup, maxWaitMs).flatMap(OwnHost::towards);
            if (local.isPresent()) return local;
        }
        return Optional.empty();
    }

    private static Optional<InetAddress> resolved(Lookup lookup, long maxWaitMs) {
        try {
            return Optional.of(lookup.await(maxWaitMs).getFirst());
        } catch (UnknownHostException unknown) {
            return Optional.empty();
        }
    }

    /// All names and addresses by which clients and nodes may reach this one: what certificates are asked for.
    /// A request waits for it, so it does not wait for a silent DNS server.
    static Set<String> names(NodeConfig config, HostPort internal) {
        Set<String> names = new TreeSet<>(List.of("localhost", "127.0.0.1", internal.host()));
        for (Listener listener : config.listeners().clients()) {
            listener.advertisedAddress().ifPresent(address -> names.add(address.host()));
            if (!listener.bind().isWildcard()) names.add(listener.bind().host());
        }
        names.add(of(config.cluster(), config.nodeId(), 0));
        try {
            names.add(
                    Files.isReadable(HOST_NAME)
                            ? resolvable(Files.readString(HOST_NAME).strip())
                            : InetAddress.getLocalHost().getHostName());
        } catch (IOException nameless) {
            // Then nobody knows it by one.
        }
        names.remove("");
        return names;
    }

    /// Returns `host` unless it is known not to resolve.
    private static String resolvable(String host) throws UnknownHostException {
        Lookup lookup = HostNames.SYSTEM.lookUp(host);
        if (resolved(lookup, PATIENCE_MS).isEmpty() && lookup.waitMs() == 0) throw new UnknownHostException(host);
        return host;
    }

    /// Connecting a datagram socket chooses the way and sends nothing.
    private static Optional<InetAddress> towards(InetAddress other) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(other, DISCARD_PORT));
            return Optional.of(socket.getLocalAddress()).filter(local -> !local.isAnyLocalAddress());
        } catch (SocketException | UncheckedIOException noWay) {
            return Optional.empty();
        }
    }
}
