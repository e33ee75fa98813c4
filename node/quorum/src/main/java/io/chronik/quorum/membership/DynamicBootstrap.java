package io.chronik.quorum.membership;

import io.chronik.host.config.DynamicQuorum;
import io.chronik.host.config.DynamicQuorum.Role;
import io.chronik.host.config.HostPort;
import io.chronik.quorum.directory.BootstrapNode;
import io.chronik.quorum.membership.StaticBootstrap.Action;
import io.chronik.quorum.membership.StaticBootstrap.PeerState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// The discovery policy for a node that has only a list of addresses (`controller.quorum.bootstrap.servers`,
/// KIP-853). It only decides; [ClusterDiscovery] sends the requests.
///
/// The node joins the cluster of any listed node. Otherwise the candidate with the lowest id bootstraps one, once
/// every listed node has responded that it has none and all candidates have the same list. All candidates then see
/// the same nodes and agree on the lowest, so no second cluster can start (`docs/design/membership.md`).
///
/// @param addresses the list, without the entry that is known to be this node's
public record DynamicBootstrap(int self, Uuid directoryId, DynamicQuorum quorum, List<HostPort> addresses)
        implements ClusterDiscovery.Policy {
    public DynamicBootstrap {
        addresses = List.copyOf(addresses);
    }

    @Override
    public List<HostPort> targets() {
        return addresses;
    }

    @Override
    public Action next(Map<HostPort, PeerState> states) {
        Action joining = new StaticBootstrap(self, new TreeMap<>(), addresses).next(states);
        if (joining instanceof Action.Join) return joining;
        List<String> missing = obstacles(states);
        if (!missing.isEmpty()) return new Action.Wait(missing);

        SortedMap<Integer, BootstrapNode> others = new TreeMap<>();
        boolean listed = quorum.ownAddress() != null;
        for (HostPort address : addresses) {
            if (!(states.get(address) instanceof PeerState.Discovering(BootstrapNode node, int candidacy))) continue;
            if (isSelf(node)) listed = true;
            else if (candidacy != DynamicQuorum.NO_CANDIDATE) others.put(node.id(), node);
        }
        boolean candidate = switch (quorum.role()) {
            case UNUSED, JOINER -> false;
            case CANDIDATE -> listed;
            case STANDALONE -> listed || others.isEmpty();
        };
        if (candidate && (others.isEmpty() || self < others.firstKey()))
            return new Action.Bootstrap(List.copyOf(others.values()));
        return new Action.Wait(List.of(
                others.isEmpty()
                        ? "a node that may bootstrap the cluster: none at " + addresses + " may; start one with"
                                + " --standalone, or set controller.quorum.voters (--cluster)"
                        : "node " + others.firstKey() + " to bootstrap the cluster; it does if it is in its own list"));
    }

    /// What keeps the listed nodes from agreeing on one of them.
    private List<String> obstacles(Map<HostPort, PeerState> states) {
        List<String> missing = new ArrayList<>();
        Map<Integer, HostPort> addressOfId = new HashMap<>();
        for (HostPort address : addresses) {
            if (!(states.get(address) instanceof PeerState.Discovering(BootstrapNode node, int candidacy))) {
                missing.add(silent(address));
            } else if (addressOfId.put(node.id(), address) != null || (node.id() == self && !isSelf(node))) {
                missing.add("another node.id at " + address + ": id " + node.id() + " is in use or listed twice");
            } else if (quorum.role() != Role.JOINER
                    && candidacy != DynamicQuorum.NO_CANDIDATE
                    && candidacy != quorum.candidacy()) {
                missing.add("node " + node.id() + " at " + address + ", which has another list of nodes; give all the"
                        + " same controller.quorum.bootstrap.servers");
            }
        }
        return missing;
    }

    private String silent(HostPort address) {
        if (quorum.role() == Role.JOINER) return "a member of a cluster at " + address;
        if (quorum.role() != Role.STANDALONE) return "the node at " + address;
        return "the node at " + address + ", which may belong to a cluster already (start it, or remove it from"
                + " controller.quorum.bootstrap.servers)";
    }

    private boolean isSelf(BootstrapNode node) {
        return node.directoryId().equals(directoryId);
    }
}
