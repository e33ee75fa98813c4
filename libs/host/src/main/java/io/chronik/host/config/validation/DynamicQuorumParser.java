package io.chronik.host.config.validation;

import io.chronik.host.config.DynamicQuorum;
import io.chronik.host.config.DynamicQuorum.Role;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listeners;
import io.chronik.metadata.config.ListValue;
import java.util.List;

/// Finds this node in a list of bootstrap servers, and decides its part in bootstrapping a cluster from that list.
public record DynamicQuorumParser(Listeners listeners) {
    public static final String INITIAL = "chronik.initial.controllers";
    public static final String STANDALONE = "standalone";
    public static final String NONE = "none";

    /// The entries of `--initial-controllers` as id@host:port. Their directory ids are dropped: each node generates
    /// its own, and reports it to the others before they bootstrap the cluster.
    static List<String> initialControllers(String initial) {
        if (initial.equals(STANDALONE) || initial.equals(NONE)) return List.of();
        return ListValue.elements(initial).stream()
                .map(entry -> entry.replaceFirst("(:\\d+):[\\w-]+$", "$1"))
                .toList();
    }

    /// `list` has at least one address that may be another node's.
    DynamicQuorum read(List<HostPort> list, boolean standalone, boolean joinsOnly) {
        // Nodes on other machines do not find this one under a loopback address.
        boolean allLocal = list.stream().allMatch(HostPort::isLocal);
        HostPort own = list.stream()
                .filter(address -> isThisNode(address) && (allLocal || !address.isLocal()))
                .findFirst()
                .orElse(null);
        Role role = standalone ? Role.STANDALONE : joinsOnly || mayBeShared(list) ? Role.JOINER : Role.CANDIDATE;
        return new DynamicQuorum(role, DynamicQuorum.listId(list), own);
    }

    /// A single name may be a load balancer's. Each node behind it could reach itself there, and take itself for the
    /// only one.
    private boolean mayBeShared(List<HostPort> list) {
        return list.size() == 1
                && listeners.clients().stream()
                        .flatMap(client -> client.advertisedAddress().stream())
                        .noneMatch(address ->
                                address.host().equalsIgnoreCase(list.getFirst().host()));
    }

    /// True only where it is certain. Under other names, a node recognizes itself by its own response.
    boolean isThisNode(HostPort address) {
        HostPort bind = listeners.internal().bind();
        if (address.equals(listeners.internal().advertised())) return true;
        if (address.port() != bind.port()) return false;
        if (bind.isWildcard()) return address.isLocal() || LocalHostName.matches(address.host());
        return address.host().equalsIgnoreCase(bind.host()) || (isLocalhost(address) && isLocalhost(bind));
    }

    /// Nodes on one machine may share a port on 127.0.0.1, 127.0.0.2 and so on.
    private static boolean isLocalhost(HostPort address) {
        return address.isLocal()
                && (address.host().equals("127.0.0.1") || !address.host().startsWith("127."));
    }
}
