package io.chronik.bench.broker;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A node's place in its cluster. Ids start at 1. Clients connect to the node's port, and other nodes to the next
/// port. `namespace` is the prefix of its start command, and is empty outside a network namespace. `listeners` are
/// additional client listeners, as NAME://host:port.
public record NodePlacement(
        int id,
        List<String> hosts,
        List<Integer> ports,
        List<String> namespace,
        List<String> listeners,
        boolean isJoining) {
    private static final String LOOPBACK = "127.0.0.1";

    public NodePlacement {
        hosts = List.copyOf(hosts);
        ports = List.copyOf(ports);
        namespace = List.copyOf(namespace);
        listeners = List.copyOf(listeners);
    }

    public NodePlacement(int id, List<String> hosts, List<Integer> ports, List<String> namespace) {
        this(id, hosts, ports, namespace, List.of(), false);
    }

    static NodePlacement alone(int port) {
        return onLoopback(1, List.of(port));
    }

    static NodePlacement onLoopback(int id, List<Integer> ports) {
        return new NodePlacement(id, ports.stream().map(port -> LOOPBACK).toList(), ports, List.of());
    }

    NodePlacement with(List<String> more) {
        return new NodePlacement(id, hosts, ports, namespace, more, isJoining);
    }

    /// For a node that joins the cluster of the others.
    NodePlacement joining() {
        return new NodePlacement(id, hosts, ports, namespace, listeners, true);
    }

    /// All for clients, as the setting `listeners` has them.
    String allListeners() {
        return String.join(
                ",",
                Stream.concat(Stream.of("PLAINTEXT://" + address()), listeners.stream())
                        .toList());
    }

    /// For clients.
    String address() {
        return host() + ":" + ports.get(id - 1);
    }

    /// For other nodes.
    String internalAddress() {
        return internalAddress(id - 1);
    }

    String internalAddress(int index) {
        return hosts.get(index) + ":" + (ports.get(index) + 1);
    }

    private String host() {
        return hosts.get(id - 1);
    }

    boolean isOnLoopback() {
        return host().equals(LOOPBACK);
    }

    boolean isAlone() {
        return ports.size() == 1;
    }

    /// `1@127.0.0.1:9093,2@…`: all nodes by their internal addresses.
    String members() {
        return IntStream.range(0, ports.size())
                .mapToObj(index -> (index + 1) + "@" + internalAddress(index))
                .collect(Collectors.joining(","));
    }
}
