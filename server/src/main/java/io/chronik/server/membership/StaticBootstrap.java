package io.chronik.server.membership;

import io.chronik.server.config.DynamicQuorum;
import io.chronik.server.config.HostPort;
import io.chronik.server.quorum.directory.BootstrapNode;
import io.chronik.server.quorum.directory.UnusableDataDirectory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Which cluster a node with an empty data directory belongs to. Decides only; [ClusterDiscovery] asks.
///
/// A new cluster is begun by one node, the founder: the one with the lowest id of those listed. It does so only when
/// *all* the others have said that they know no cluster either. So a founder that lost its disk never begins a second
/// cluster beside the one that it belongs to: some other node names that, or is down, and then the founder waits.
///
/// All listed nodes vote from the first entry on.
///
/// @param self this node's id
/// @param initialVoters the nodes that form a new cluster, by id, with their internal addresses; empty when others do
/// @param members internal addresses of nodes of a cluster that exists
public record StaticBootstrap(int self, SortedMap<Integer, HostPort> initialVoters, List<HostPort> members)
        implements ClusterDiscovery.Policy {
    public StaticBootstrap {
        initialVoters = Collections.unmodifiableSortedMap(new TreeMap<>(initialVoters));
        members = List.copyOf(members);
    }

    /// What is at an address.
    public sealed interface PeerState {
        /// No answer, or none that a node gives.
        record NoResponse() implements PeerState {}

        /// Another that looks for its cluster. `candidacy` is its [DynamicQuorum#candidacy].
        record Discovering(BootstrapNode node, int candidacy) implements PeerState {}

        record Member(String clusterId) implements PeerState {}
    }

    /// What to do with the answers.
    public sealed interface Action {
        /// This node begins a cluster, and `others` vote in it too.
        record Bootstrap(List<BootstrapNode> others) implements Action {
            public Bootstrap {
                others = List.copyOf(others);
            }
        }

        record Join(String clusterId) implements Action {}

        /// Ask again. `missing` says for whom, in words.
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
    public Action next(Map<HostPort, PeerState> answers) {
        SortedMap<String, HostPort> clusters = new TreeMap<>();
        answers.forEach((address, answer) -> {
            if (answer instanceof PeerState.Member(String clusterId)) clusters.put(clusterId, address);
        });
        if (clusters.size() > 1) {
            throw new UnusableDataDirectory("the nodes named by --cluster or --join belong to different clusters: "
                    + clusters + "; name nodes of one cluster");
        }
        if (!clusters.isEmpty()) return new Action.Join(clusters.firstKey());
        List<String> missing = missing(answers);
        boolean founder = initialVoters.isEmpty() ? members.isEmpty() : initialVoters.firstKey() == self;
        return founder && missing.isEmpty() ? new Action.Bootstrap(others(answers)) : new Action.Wait(missing);
    }

    private List<BootstrapNode> others(Map<HostPort, PeerState> answers) {
        List<BootstrapNode> others = new ArrayList<>();
        initialVoters.forEach((id, address) -> {
            if (id != self && answers.get(address) instanceof PeerState.Discovering other) others.add(other.node());
        });
        return others;
    }

    /// For whom the founder, or a node that joins, waits.
    private List<String> missing(Map<HostPort, PeerState> answers) {
        List<String> missing = new ArrayList<>();
        initialVoters.forEach((id, address) -> {
            if (id == self) return;
            switch (answers.getOrDefault(address, new PeerState.NoResponse())) {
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
            if (!(answers.get(address) instanceof PeerState.Member)) missing.add("a member of a cluster at " + address);
        }
        return missing;
    }
}
