package io.chronik.host.config.validation;

import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.DynamicQuorum;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.Listeners;
import io.chronik.host.config.NodeSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Parses which nodes bootstrap the cluster, or which to join. It rejects what could only fail later: a node that
/// is missing from its own list, two nodes at one address, or an address that other nodes cannot reach.
public final class ClusterConfigParser {
    private static final String VOTERS = "controller.quorum.voters";
    private static final String MEMBERS = "controller.quorum.bootstrap.servers";
    private static final String INITIAL = DynamicQuorumParser.INITIAL;
    private static final String INTER_BROKER = "security.inter.broker.protocol";

    private final NodeSettings settings;
    private final HostPort internal;
    private final List<Listener> clients;
    private final List<String> problems;

    private ClusterConfigParser(
            NodeSettings settings, HostPort internal, List<Listener> clients, List<String> problems) {
        this.settings = settings;
        this.internal = internal;
        this.clients = clients;
        this.problems = problems;
    }

    /// `listeners` are this node's. The result is meaningless if problems were added.
    public static ClusterConfig read(
            NodeSettings settings, Listeners listeners, List<String> problems, List<String> notices) {
        ClusterConfigParser parser =
                new ClusterConfigParser(settings, listeners.internal().bind(), listeners.clients(), problems);
        ClusterConfig cluster = parser.cluster(new DynamicQuorumParser(listeners), notices);
        parser.checkTimes();
        parser.checkNode();
        parser.checkOwnEntry(cluster.initialVoters());
        if (problems.isEmpty()) parser.checkClientListeners(cluster.initialVoters(), cluster.members());
        parser.checkReplicationSecurity(cluster, listeners.internal());
        parser.reportReplicationSecurity(cluster, listeners.internal(), notices);
        return cluster;
    }

    private ClusterConfig cluster(DynamicQuorumParser dynamic, List<String> notices) {
        Map<Integer, HostPort> voters = initialVoters(VOTERS, settings.list(VOTERS));
        List<HostPort> list = bootstrapServers();
        String initial = settings.text(INITIAL).orElse("");
        if (voters.isEmpty()) return dynamicCluster(dynamic, list, initial);
        if (!initial.isEmpty() && !initial.equals(DynamicQuorumParser.NONE))
            notices.add(INITIAL + " is ignored: " + VOTERS + " lists the initial voters");
        List<HostPort> members = others(dynamic, list, voters);
        if (voters.size() > 1 && !members.isEmpty())
            problems.add(VOTERS + " (--cluster) forms a new cluster and " + MEMBERS
                    + " (--join) joins an existing one; use only one of them");
        return ClusterConfig.of(settings, voters, members, DynamicQuorum.UNUSED);
    }

    private ClusterConfig dynamicCluster(DynamicQuorumParser dynamic, List<HostPort> servers, String initial) {
        Map<Integer, HostPort> first = initialVoters(INITIAL, DynamicQuorumParser.initialControllers(initial));
        boolean isFirst = first.containsKey(settings.number("node.id"));
        if (isFirst && first.size() > 1)
            return ClusterConfig.of(settings, first, others(dynamic, servers, first), DynamicQuorum.UNUSED);
        boolean standalone = isFirst || initial.equals(DynamicQuorumParser.STANDALONE);
        boolean joinsOnly = !standalone && !initial.isEmpty();
        List<HostPort> list = joinsOnly
                ? Stream.concat(servers.stream(), first.values().stream())
                        .distinct()
                        .toList()
                : servers;
        List<HostPort> members = others(dynamic, list, isFirst ? first : Map.of());
        if (!members.isEmpty())
            return ClusterConfig.of(settings, Map.of(), members, dynamic.read(list, standalone, joinsOnly));
        if (joinsOnly && problems.isEmpty())
            problems.add(INITIAL + " says that this node only joins a cluster, but " + MEMBERS
                    + " (--join) names no other node; add one, or use --standalone");
        return ClusterConfig.of(settings, Map.of(), members, DynamicQuorum.UNUSED);
    }

    private static List<HostPort> others(
            DynamicQuorumParser dynamic, List<HostPort> list, Map<Integer, HostPort> initialVoters) {
        return list.stream()
                .filter(address -> !initialVoters.containsValue(address) && !dynamic.isThisNode(address))
                .toList();
    }

    /// Kafka replicates over a client listener of this protocol. A single node replicates nothing.
    private void checkReplicationSecurity(ClusterConfig cluster, Listener internalListener) {
        String wanted = settings.text(INTER_BROKER).orElse("PLAINTEXT");
        if (wanted.equals("PLAINTEXT") || !internalListener.securityProtocol().equals("PLAINTEXT")) return;
        boolean exists =
                clients.stream().anyMatch(client -> client.securityProtocol().equals(wanted));
        if (exists && cluster.bootstrapsAlone()) return;
        problems.add(INTER_BROKER + " is " + wanted + ", but nodes communicate over their internal listener, "
                + internalListener.name() + ", which is PLAINTEXT; map that to SSL in listener.security.protocol.map,"
                + " or remove the setting to replicate without TLS and authentication");
    }

    private void reportReplicationSecurity(ClusterConfig cluster, Listener internalListener, List<String> notices) {
        if (cluster.bootstrapsAlone() || !internalListener.securityProtocol().equals("PLAINTEXT")) return;
        String named = settings.text("inter.broker.listener.name").orElse("");
        for (Listener client : clients) {
            if (client.name().equalsIgnoreCase(named)
                    && !client.securityProtocol().equals("PLAINTEXT"))
                notices.add("Replication is neither encrypted nor authenticated until the cluster is secured: it uses"
                        + " the listener " + internalListener.name() + ", not " + named + "; map "
                        + internalListener.name() + " to SSL, or run `chronik security init`");
        }
    }

    /// The checks that do not need this node's listeners.
    public static void checkWithoutListeners(NodeSettings settings, List<String> problems) {
        ClusterConfigParser parser = new ClusterConfigParser(settings, new HostPort("", 0), List.of(), problems);
        parser.initialVoters(VOTERS, settings.list(VOTERS));
        parser.bootstrapServers();
        parser.checkTimes();
        parser.checkNode();
    }

    public static void checkRoles(NodeSettings settings, List<String> problems) {
        Set<String> roles = Set.copyOf(settings.list("process.roles"));
        if (!roles.equals(Set.of("broker", "controller")))
            problems.add("process.roles is " + String.join(",", settings.list("process.roles"))
                    + "; every Chronik node is both: write broker,controller or remove it. Separate controllers are not"
                    + " needed: give each broker a controller listener, and list the brokers in " + VOTERS);
    }

    private void checkNode() {
        int nodeId = settings.number("node.id");
        if (nodeId < 0) problems.add("node.id is " + nodeId + "; it must be 0 or more");
    }

    private Map<Integer, HostPort> initialVoters(String setting, List<String> voters) {
        Map<Integer, HostPort> initialVoters = new TreeMap<>();
        Map<HostPort, Integer> places = new HashMap<>();
        for (String voter : voters) {
            int at = voter.indexOf('@');
            HostPort address =
                    at <= 0 ? null : HostPort.parse(voter.substring(at + 1)).orElse(null);
            // Nobody connects to a single voter, so Kafka's examples give it any host.
            if (address != null
                    && address.isWildcard()
                    && voters.size() == 1
                    && settings.list(MEMBERS).isEmpty()) address = new HostPort("localhost", address.port());
            String id = at <= 0 ? "" : voter.substring(0, at).strip();
            if (address == null || !id.matches("\\d{1,9}") || address.port() == 0 || address.isWildcard()) {
                problems.add(setting + ": " + voter + " is not id@host:port, as in 1@localhost:9093");
                continue;
            }
            if (initialVoters.put(Integer.parseInt(id), address) != null)
                problems.add(setting + " names node " + id + " twice; give each node its own id");
            Integer other = places.put(address, Integer.parseInt(id));
            if (other != null)
                problems.add(setting + ": nodes " + other + " and " + id + " are both at " + address + "; correct one");
        }
        return initialVoters;
    }

    private void checkOwnEntry(Map<Integer, HostPort> initialVoters) {
        if (initialVoters.isEmpty()) return;
        String setting = settings.list(VOTERS).isEmpty() ? INITIAL : VOTERS;
        int nodeId = settings.number("node.id");
        HostPort own = initialVoters.get(nodeId);
        if (own == null) {
            problems.add(
                    initialVoters.size() == 1
                            ? setting + " names node "
                                    + initialVoters.keySet().iterator().next() + ", but this is node " + nodeId
                                    + "; make them the same"
                            : setting + " does not name this node, " + nodeId + ", but " + initialVoters.keySet()
                                    + "; correct node.id, or join the others with " + MEMBERS + " (--join)");
            return;
        }
        if (initialVoters.size() == 1) return;
        if (internal.port() != 0 && internal.port() != own.port())
            problems.add(setting + " says that this node, " + nodeId + ", is at " + own + ", but its internal listener"
                    + " is on port " + internal.port() + "; make them the same");
        boolean allLocal = initialVoters.values().stream().allMatch(HostPort::isLocal);
        initialVoters.forEach((id, address) -> {
            if (address.isLocal() && !allLocal)
                problems.add(setting + ": node " + id + " is at " + address
                        + ", which nodes on other machines cannot reach; use an address that they can reach");
        });
        if (internal.port() == own.port() && !own.isLocal() && internal.isLocal())
            problems.add("the internal listener is on " + internal
                    + ", which other machines cannot reach; set chronik.internal.listener (--internal) to " + own
                    + " and chronik.insecure.listener.allow=true");
    }

    /// Every node advertises the others to its clients, so a loopback address would be useless to them.
    private void checkClientListeners(Map<Integer, HostPort> initialVoters, List<HostPort> members) {
        boolean elsewhere = initialVoters.values().stream().anyMatch(address -> !address.isLocal())
                || members.stream().anyMatch(address -> !address.isLocal());
        if (!elsewhere || (initialVoters.size() == 1 && members.isEmpty())) return;
        for (Listener client : clients) {
            HostPort advertised = client.advertised() != null ? client.advertised() : client.bind();
            boolean isPublished = client.bind().isWildcard() && settings.flag("chronik.advertised.loopback.allow");
            if (advertised.isLocal() && !isPublished)
                problems.add("listener " + client.name() + ": the other nodes would send clients to " + advertised
                        + ", which only this machine can reach; set --listen (or advertised.listeners) to an"
                        + " address of this machine that clients use, and chronik.insecure.listener.allow=true");
        }
    }

    private List<HostPort> bootstrapServers() {
        List<HostPort> servers = new ArrayList<>();
        for (String text : settings.list(MEMBERS)) {
            HostPort address = HostPort.parse(text).orElse(null);
            if (address == null || address.port() == 0 || address.isWildcard())
                problems.add(MEMBERS + ": " + text + " is not host:port, as in localhost:9093");
            else if (!servers.contains(address)) servers.add(address);
        }
        return servers;
    }

    private void checkTimes() {
        int heartbeat = settings.number("broker.heartbeat.interval.ms");
        int session = settings.number("broker.session.timeout.ms");
        if (heartbeat > session / 2)
            problems.add("broker.heartbeat.interval.ms (" + heartbeat + ") must be at most half of"
                    + " broker.session.timeout.ms (" + session + "); lower it, or raise the timeout");
        int fetchWait = settings.number("chronik.metadata.fetch.wait.ms");
        int fetchTimeout = settings.number("controller.quorum.fetch.timeout.ms");
        if (fetchWait >= fetchTimeout)
            problems.add("controller.quorum.fetch.timeout.ms (" + fetchTimeout + ") must be more than"
                    + " chronik.metadata.fetch.wait.ms (" + fetchWait + "); raise it");
    }
}
