package io.chronik.quorum.membership;

import io.chronik.host.config.HostPort;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.directory.BootstrapNode;
import io.chronik.quorum.directory.UnusableDataDirectory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The discovery policy for a static list of voters (`controller.quorum.voters`). It only decides;
/// [ClusterDiscovery] sends the requests.
///
/// The listed node with the lowest id bootstraps the cluster, but only after *all* the others have responded that
/// they have none. So if that node loses its disk, it never bootstraps a second cluster: another node either
/// reports the existing cluster, or is down, in which case it waits.
///
/// All listed nodes are voters from the first entry on.
///
/// @param self this node's id
/// @param initialVoters the nodes that bootstrap a new cluster, by id, with their internal addresses; empty if this
///     node only joins
/// @param members the internal addresses of members of an existing cluster
public record StaticBootstrap(int self, SortedMap<Integer, HostPort> initialVoters, List<HostPort> members)
        implements ClusterDiscovery.Policy {
    public StaticBootstrap {
        initialVoters = Collections.unmodifiableSortedMap(new TreeMap<>(initialVoters));
        members = List.copyOf(members);
    }

    /// What a query found at an address.
    public sealed interface PeerState {
        /// No response, or not one of a node.
        record NoResponse() implements PeerState {}

        /// Another node that has no cluster yet. `candidacy` is its [DynamicQuorum#candidacy].
        record Discovering(BootstrapNode node, int candidacy) implements PeerState {}

        /// `clusterId` is the text of its [QuorumId].
        record Member(String clusterId) implements PeerState {}
    }

    /// What to do after a round of queries.
    public sealed interface Action {
        /// This node bootstraps a cluster, with `others` as additional voters.
        record Bootstrap(List<BootstrapNode> others) implements Action {
            public Bootstrap {
                others = List.copyOf(others);
            }
        }

        record Join(String clusterId) implements Action {}

        /// Query again. `missing` tells the operator what the node is waiting for.
        record Wait(List<String> missing) implements Action {
            public Wait {
                missing = List.copyOf(missing);
            }
        }
    }

    @Override
    public List<HostPort> targets() {
        List<HostPort> addresses = new ArrayList<>();
        initialVoters.forEach((id, address) -> {
            if (id != self) addresses.add(address);
        });
        addresses.addAll(members);
        return addresses;
    }

    @Override
    public Action next(Map<HostPort, PeerState> states) {
        SortedMap<String, HostPort> clusters = new TreeMap<>();
        states.forEach((address, state) -> {
            if (state instanceof PeerState.Member(String clusterId)) clusters.put(clusterId, address);
        });
        // A node from before a recovery may have returned, and is about to stop.
        List<QuorumId> found = clusters.keySet().stream().map(QuorumId::parse).toList();
        clusters.keySet().removeIf(id -> found.stream().anyMatch(other -> other.supersedes(QuorumId.parse(id))));
        if (clusters.size() > 1) {
            throw new UnusableDataDirectory("the nodes named by --cluster or --join belong to different clusters: "
                    + clusters + "; name nodes of one cluster");
        }
        if (!clusters.isEmpty()) return new Action.Join(clusters.firstKey());
        List<String> missing = missing(states);
        boolean bootstraps = initialVoters.isEmpty() ? members.isEmpty() : initialVoters.firstKey() == self;
        return bootstraps && missing.isEmpty() ? new Action.Bootstrap(others(states)) : new Action.Wait(missing);
    }

    private List<BootstrapNode> others(Map<HostPort, PeerState> states) {
        List<BootstrapNode> others = new ArrayList<>();
        initialVoters.forEach((id, address) -> {
            if (id != self && states.get(address) instanceof PeerState.Discovering other) others.add(other.node());
        });
        return others;
    }

    /// The nodes that this one must still wait for.
    private List<String> missing(Map<HostPort, PeerState> states) {
        List<String> missing = new ArrayList<>();
        initialVoters.forEach((id, address) -> {
            if (id == self) return;
            switch (states.getOrDefault(address, new PeerState.NoResponse())) {
                case PeerState.Discovering there
                when there.node().id() == id -> {
                    if (initialVoters.firstKey().equals(id))
                        missing.add("node " + id + " at " + address + " to bootstrap the cluster");
                }
                case PeerState.Discovering there ->
                    missing.add("node " + id + " at " + address + ", where node "
                            + there.node().id() + " is");
                case PeerState.NoResponse() -> missing.add("node " + id + " at " + address);
                case PeerState.Member(String clusterId) -> throw new IllegalStateException("member of " + clusterId);
            }
        });
        if (initialVoters.size() > 1) return missing; // The other addresses are of nodes that join later.
        for (HostPort address : members) {
            if (!(states.get(address) instanceof PeerState.Member)) missing.add("a member of a cluster at " + address);
        }
        return missing;
    }
}
