package io.chronik.server.wiring;

import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Chooses the address that a node registers when it listens on all interfaces and advertises none: the local
/// address of its route to the other nodes.
final class OwnHost {
    /// Reserved for documentation (RFC 5737): the way there is the way to anywhere.
    private static final HostPort ANYWHERE = new HostPort("192.0.2.1", 9);

    private OwnHost() {}

    /// The address on the way to one of the cluster's other nodes, else on the way to anywhere, else loopback.
    static String of(ClusterConfig cluster, int nodeId) {
        List<HostPort> ways = new ArrayList<>(cluster.members());
        cluster.initialVoters().forEach((id, address) -> {
            if (id != nodeId) ways.add(address);
        });
        ways.add(ANYWHERE);
        for (HostPort way : ways) {
            InetAddress local = towards(way);
            if (local != null && !local.isAnyLocalAddress()) return local.getHostAddress();
        }
        return InetAddress.getLoopbackAddress().getHostAddress();
    }

    /// All names and addresses by which clients and nodes may reach this one: what certificates are asked for.
    static Set<String> names(NodeConfig config, HostPort internal) {
        Set<String> names = new TreeSet<>(List.of("localhost", "127.0.0.1", internal.host()));
        for (Listener listener : config.listeners().clients()) {
            listener.advertisedAddress().ifPresent(address -> names.add(address.host()));
            if (!listener.bind().isWildcard()) names.add(listener.bind().host());
        }
        names.add(of(config.cluster(), config.nodeId()));
        try {
            names.add(InetAddress.getLocalHost().getHostName());
        } catch (UnknownHostException nameless) {
            // Then nobody knows it by one.
        }
        names.remove("");
        return names;
    }

    /// Connecting a datagram socket chooses the way and sends nothing.
    private static @Nullable InetAddress towards(HostPort address) {
        InetSocketAddress other = new InetSocketAddress(address.host(), address.port());
        if (other.isUnresolved()) return null;
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(other);
            return socket.getLocalAddress();
        } catch (SocketException | UncheckedIOException noWay) {
            return null;
        }
    }
}
