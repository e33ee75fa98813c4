package io.chronik.junit.hosted;

import io.chronik.host.config.HostPort;
import io.chronik.junit.bridge.Directories;
import io.chronik.junit.bridge.Hosted.Addresses;
import io.chronik.net.transport.ReservedPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The addresses, directories and default settings of a cluster's nodes. Free ports stay reserved while the nodes are
/// stopped, where the system allows that.
final class ClusterLayout implements AutoCloseable {
    private static final String LISTENERS = "listeners";
    private static final String HTTP = "chronik.http.listener";
    private static final String POSTGRES = "chronik.sql.postgres.listener";
    private static final String ANY_PORT = "127.0.0.1:0";

    /// Avoids the delays and partitions that only a production cluster needs.
    private static final Map<String, String> QUICK = Map.of(
            "group.initial.rebalance.delay.ms", "0",
            "group.min.session.timeout.ms", "100",
            "offsets.topic.num.partitions", "1",
            "share.coordinator.state.topic.num.partitions", "1",
            "transaction.state.log.num.partitions", "1",
            "chronik.durability", "page-cache",
            "chronik.sentinel.enable", "false");

    private final Path directory;
    private final List<ReservedPort> reserved = new ArrayList<>();
    private final List<Map<String, String>> nodes = new ArrayList<>();
    private Map<String, String> initial = Map.of();

    ClusterLayout(Path directory) {
        this.directory = directory;
    }

    Addresses open(List<Integer> ports, Map<String, String> settings) {
        initial = settings;
        String http = withPorts(settings.getOrDefault(HTTP, ANY_PORT));
        String postgres = withPorts(settings.getOrDefault(POSTGRES, ANY_PORT));
        List<String> voters = new ArrayList<>();
        List<String> bootstrap = new ArrayList<>();
        for (int id = 0; id < ports.size(); id++) {
            String port = ports.get(id) == 0
                    ? settings.getOrDefault("port", "0")
                    : ports.get(id).toString();
            String listeners = withPorts(settings.getOrDefault(LISTENERS, "PLAINTEXT://127.0.0.1:" + port));
            String address = clientAddress(listeners, settings);
            if (bootstrap.contains(address) || (ports.get(id) != 0 && !address.endsWith(":" + port)))
                throw new IllegalStateException(
                        "each node needs one port of its own, but node " + id + " would listen on " + address
                                + "; list the ports in the attribute ports, and remove the settings listeners and port");
            bootstrap.add(address);
            String internal = withPorts(ANY_PORT);
            voters.add(id + "@" + internal);
            Map<String, String> node = new HashMap<>();
            node.put(LISTENERS, listeners);
            node.put("chronik.internal.listener", internal);
            node.put(HTTP, id == 0 ? http : "off");
            node.put(POSTGRES, id == 0 ? postgres : "off");
            node.put("log.dirs", directory.resolve("node-" + id).toString());
            if (ports.size() > 1) node.put("node.id", Integer.toString(id));
            nodes.add(node);
        }
        if (ports.size() > 1) nodes.forEach(node -> node.put("controller.quorum.voters", String.join(",", voters)));
        return new Addresses(String.join(",", bootstrap), http, postgres);
    }

    /// All settings of each node, as `name=value`.
    List<List<String>> settings(Map<String, String> ofUser) {
        List<List<String>> result = new ArrayList<>();
        for (Map<String, String> node : nodes) {
            Map<String, String> all = new HashMap<>(QUICK);
            all.put("chronik.storage.url", directory.resolve("store").toUri().toString());
            all.putAll(ofUser);
            all.keySet().removeAll(Set.of("port", "log.dir"));
            all.putAll(node);
            result.add(all.entrySet().stream().map(Object::toString).toList());
        }
        return result;
    }

    /// Whether a setting of the user has no effect, because the layout decides it.
    boolean overrides(String name, String value) {
        if (Set.of(LISTENERS, "port", HTTP, POSTGRES).contains(name)) return !value.equals(initial.get(name));
        return name.equals("log.dir") || nodes.stream().anyMatch(node -> node.containsKey(name));
    }

    @Override
    public void close() {
        reserved.forEach(ReservedPort::close);
        Directories.delete(directory);
    }

    private String withPorts(String addresses) {
        return Pattern.compile(":0(?=\\s*(,|$))").matcher(addresses).replaceAll(zero -> {
            ReservedPort port = ReservedPort.onLoopback();
            reserved.add(port);
            return ":" + port.handOver().getPort();
        });
    }

    private static String clientAddress(String listeners, Map<String, String> settings) {
        var controllers = List.of(
                settings.getOrDefault("controller.listener.names", "CONTROLLER").split("\\s*,\\s*"));
        return Stream.of(listeners.split(","))
                .map(listener -> listener.strip().split("://", 2))
                .filter(parts -> parts.length == 2 && !controllers.contains(parts[0]))
                .flatMap(parts -> HostPort.parse(parts[1]).stream())
                .map(address -> address.isWildcard() ? "127.0.0.1:" + address.port() : address.toString())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("listeners=" + listeners
                        + " has no address for clients; write one as PLAINTEXT://localhost:9092"));
    }
}
