package io.chronik.commands.client;

import io.chronik.protocol.Failure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.kafka.common.utils.Utils;

/// The bootstrap servers as the user wrote them. `origin` names the option, variable or file, for error messages.
record BootstrapServers(String origin, String text) {
    static final String STARTING = "A node that is starting may be waiting for a quorum; see its log or /readyz";

    private static final int CONNECT_TIMEOUT_MS = 3_000;

    /// The addresses as HOST:PORT, in the form that Kafka clients accept.
    ///
    /// @throws IllegalArgumentException with a one-line message that shows the correct form
    List<String> addresses() {
        List<String> addresses = new ArrayList<>();
        for (String part : text.strip().split("\\s*,\\s*", -1)) {
            if (part.isEmpty()) continue; // Tolerate an extra comma.
            if (Utils.getHost(part) == null || Utils.getPort(part) == null)
                throw new IllegalArgumentException(origin + " " + text + ": " + problem(part));
            int port = Utils.getPort(part);
            if (port < 1 || port > 65_535)
                throw new IllegalArgumentException(
                        origin + " " + text + ": port " + port + " is not between 1 and 65535");
            addresses.add(part);
        }
        if (addresses.isEmpty())
            throw new IllegalArgumentException(origin + " is empty; use HOST:PORT, for example localhost:9092");
        return addresses;
    }

    private static String problem(String part) {
        if (part.matches(".*\\s.*")) return "separate the addresses with commas: " + part.replaceAll("\\s+", ",");
        if (part.matches("[\\w.-]+")) return part + " has no port; use " + part + ":9092";
        return part + " is not HOST:PORT, for example localhost:9092";
    }

    /// Fails unless at least one address has a usable listener. Kafka clients retry a refused connection until
    /// their timeout, but a user wants to know immediately. `mismatch` receives each new connection and its host
    /// name, and returns the reason if the client cannot use that listener.
    void requireListener(BiFunction<Socket, String, Optional<String>> mismatch) {
        List<String> reasons = new ArrayList<>();
        List<String> mismatches = new ArrayList<>();
        IOException last = null;
        for (String address : addresses()) {
            try (Socket socket = connect(address)) {
                Optional<String> found = mismatch.apply(socket, Utils.getHost(address));
                if (found.isEmpty()) return;
                mismatches.add(found.get());
            } catch (IOException e) {
                last = e;
                reasons.add(address + ": " + reason(e));
            }
        }
        if (!mismatches.isEmpty()) throw new Failure(mismatches.getFirst());
        throw new Failure(
                "cannot connect to " + String.join("; ", reasons)
                        + "; start a node with `chronik start`, or set the bootstrap server with -b HOST:PORT or"
                        + " CHRONIK_BOOTSTRAP. " + STARTING,
                last);
    }

    static Socket connect(String address) throws IOException {
        IOException last = new UnknownHostException(address);
        for (InetAddress host : InetAddress.getAllByName(Utils.getHost(address))) {
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(host, Utils.getPort(address)), CONNECT_TIMEOUT_MS);
                return socket;
            } catch (IOException e) {
                socket.close();
                last = e;
            }
        }
        throw last;
    }

    private static String reason(IOException e) {
        if (e instanceof UnknownHostException) return "unknown host";
        String message = e.getMessage();
        return message == null ? e.getClass().getSimpleName() : message.toLowerCase(Locale.ROOT);
    }
}
