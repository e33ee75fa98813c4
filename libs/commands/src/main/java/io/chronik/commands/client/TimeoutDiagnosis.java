package io.chronik.commands.client;

import io.chronik.protocol.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Finds the cause of a client timeout. Kafka clients do not report it: they get the node list from a bootstrap
/// server, and then wait on an advertised address that may be unreachable.
public final class TimeoutDiagnosis {
    private static final int TIMEOUT_MS = 1_500;
    private static final short VERSION = 0;

    private TimeoutDiagnosis() {}

    /// Whether `error` was caused by a Kafka client timeout.
    public static boolean isTimeout(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof TimeoutException) {
                return true;
            }
        }
        return false;
    }

    /// A one-line explanation that names the address. Takes a few seconds at most.
    public static String reason(ConnectionOptions connection) {
        Map<String, Object> properties;
        try {
            properties = connection.clientProperties();
        } catch (Failure gone) {
            return String.valueOf(gone.getMessage());
        }
        String bootstrap = String.valueOf(properties.get("bootstrap.servers"));
        Optional<String> cutOff = cutOff(bootstrap);
        if (cutOff.isPresent()) return cutOff.get();
        String slow = "timeout: no response from " + bootstrap + " within " + connection.timeoutMs() / 1_000
                + " s; increase --timeout to wait longer";
        // The node list can only be requested here over an unauthenticated plaintext connection.
        return switch (String.valueOf(properties.getOrDefault("security.protocol", "PLAINTEXT"))) {
            case "PLAINTEXT" -> unreachable(bootstrap).orElse(slow);
            case "SSL", "SASL_SSL" -> withoutTls(bootstrap).orElse(slow);
            default -> slow;
        };
    }

    /// A node that serves no clients closes each connection before it has read anything, whatever its protocol.
    private static Optional<String> cutOff(String bootstrap) {
        Optional<InetSocketAddress> closing = Optional.empty();
        for (InetSocketAddress address : addresses(bootstrap)) {
            try (Socket socket = new Socket()) {
                socket.setSoTimeout(TIMEOUT_MS);
                socket.connect(address, TIMEOUT_MS);
                if (!isClosedAtOnce(socket)) return Optional.empty();
                closing = Optional.of(address);
            } catch (IOException e) {
                // Try the next address.
            }
        }
        return closing.map(
                address -> address.getHostString() + ":" + address.getPort()
                        + " closes every connection: the node is cut off from the metadata quorum, fenced, or at its"
                        + " connection limit. Check that a majority of the nodes runs; /readyz on its HTTP port has the reason");
    }

    private static boolean isClosedAtOnce(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }

    /// A plaintext listener closes a TLS connection without a response, and Kafka clients then retry.
    private static Optional<String> withoutTls(String bootstrap) {
        for (InetSocketAddress address : addresses(bootstrap)) {
            try {
                if (certificates(address).isEmpty())
                    return Optional.of(ProtocolCheck.noTls(address.getHostString() + ":" + address.getPort()));
            } catch (IOException e) {
                // Try the next address.
            }
        }
        return Optional.empty();
    }

    private static boolean speaksTls(InetSocketAddress address) {
        try {
            return !certificates(address).isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    private static List<X509Certificate> certificates(InetSocketAddress address) throws IOException {
        return TlsProbe.certificates(address.getHostString(), address.getPort());
    }

    private static List<InetSocketAddress> addresses(String bootstrap) {
        return ClientUtils.parseAndValidateAddresses(List.of(bootstrap.split("\\s*,\\s*")), "use_all_dns_ips");
    }

    private static Optional<String> unreachable(String bootstrap) {
        for (InetSocketAddress address : addresses(bootstrap)) {
            try {
                return nodes(address).stream()
                        .map(TimeoutDiagnosis::unreachable)
                        .flatMap(Optional::stream)
                        .findFirst();
            } catch (IOException | RuntimeException e) {
                if (speaksTls(address))
                    return Optional.of(ProtocolCheck.tlsOnly(address.getHostString() + ":" + address.getPort()));
            }
        }
        return Optional.of(
                bootstrap + " accepts connections but does not respond; check that it is a Kafka listener, and if it"
                        + " requires authentication, pass the client properties with --command-config FILE. "
                        + BootstrapServers.STARTING);
    }

    private static List<Node> nodes(InetSocketAddress address) throws IOException {
        var request = new DescribeClusterRequest.Builder(new DescribeClusterRequestData()).build(VERSION);
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.connect(address, TIMEOUT_MS);
            return List.copyOf(((DescribeClusterResponse) RawRequest.call(socket, request))
                    .nodes()
                    .values());
        }
    }

    private static Optional<String> unreachable(Node node) {
        String address = node.host() + ":" + node.port();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.host(), node.port()), TIMEOUT_MS);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot connect to node " + node.id() + " at " + address + " (" + e.getMessage()
                    + "); the cluster advertises this address to clients, so check the node's advertised.listeners");
        }
    }
}
