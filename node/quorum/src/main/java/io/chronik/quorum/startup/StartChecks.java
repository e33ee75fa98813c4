package io.chronik.quorum.startup;

import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.isolation.Causes;
import io.chronik.host.startup.CodecLibraries;
import io.chronik.host.startup.StartFailure;
import io.chronik.net.response.ErrorResponses;
import io.chronik.net.transport.ReservedPort;
import io.chronik.quorum.directory.BootstrapMarker;
import io.chronik.quorum.directory.NodeProperties;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The checks that run before anything is opened, so that a start that cannot succeed changes nothing.
public final class StartChecks {
    private StartChecks() {}

    /// Checks that all listeners can bind their addresses, and returns the ports of the client listeners by name.
    ///
    /// Client listeners bind late, so a port that is chosen for port 0 stays reserved. It is passed to `toRelease`
    /// at once, because a later check may fail. The other listeners bind port 0 themselves.
    public static Map<String, ReservedPort> reservePorts(NodeConfig config, Consumer<ReservedPort> toRelease) {
        Map<String, ReservedPort> ports = new LinkedHashMap<>();
        for (Listener listener : config.listeners().clients()) {
            ReservedPort port = reserve(listener.bind(), "listener " + listener.name());
            if (listener.bind().port() == 0) toRelease.accept(port);
            else port.close();
            ports.put(listener.name(), port);
        }
        reserve(config.listeners().internal().bind(), "the internal listener").close();
        config.listeners()
                .httpAddress()
                .ifPresent(http -> reserve(http, "the HTTP listener").close());
        config.listeners()
                .registryAddress()
                .ifPresent(registry ->
                        reserve(registry, "the schema registry's listener").close());
        return ports;
    }

    private static ReservedPort reserve(HostPort address, String who) {
        try {
            InetAddress host = address.host().isEmpty() ? null : InetAddress.getByName(address.host());
            return ReservedPort.of(new InetSocketAddress(host, address.port()));
        } catch (IOException failure) {
            throw new StartFailure(
                    who + " cannot listen on " + address + " (" + failure.getMessage()
                            + "): stop the process that uses the port, or choose another with --port-offset or --set",
                    failure);
        }
    }

    /// The data directory can be used, and is this node's.
    public static void dataDirectory(NodeConfig config) {
        Path directory = config.storage().directory();
        Path existing = directory.toAbsolutePath();
        while (existing != null && !NodeProperties.exists(existing)) existing = existing.getParent();
        if (existing == null || !Files.isDirectory(existing)) {
            throw new StartFailure(
                    "the data directory " + directory + " is not a directory; choose another with --data-dir");
        }
        if (!Files.isWritable(existing)) {
            throw new StartFailure("cannot write to " + existing
                    + "; grant this user write permission, or choose another" + " directory with --data-dir");
        }
        var found = NodeProperties.read(directory, config.nodeId());
        if (found.isEmpty() && NodeProperties.exists(directory.resolve("meta.properties"))) {
            throw new StartFailure("the data directory " + directory + " belongs to Apache Kafka (it has a"
                    + " meta.properties); choose another with --data-dir");
        }
        if (found.isPresent()) new BootstrapMarker(directory).check();
        Optional<String> expected = config.expectedClusterId();
        if (found.isPresent() && expected.isPresent()) {
            NodeProperties.checkCluster(directory, found.get().identity(), expected.get());
        }
    }

    /// Every codec works, from the temporary folder or else from the data directory. Worth doing beside the rest of the
    /// start, for it loads libraries.
    public static void codecs(NodeConfig config) {
        CodecLibraries.load(List.of(
                Path.of(System.getProperty("java.io.tmpdir")),
                config.storage().directory().toAbsolutePath()));
    }

    /// The failure as one line for the operator.
    public static RuntimeException explained(Throwable failure) {
        Throwable cause = ErrorResponses.causeOf(failure);
        if (cause instanceof StartFailure known) return known;
        if (cause instanceof Error)
            return new StartFailure(
                    "the node cannot start: " + Causes.describe(cause) + "; check its Java runtime and its jars",
                    cause);
        String message = cause.getMessage();
        return new StartFailure(message == null ? cause.toString() : message, cause);
    }
}
