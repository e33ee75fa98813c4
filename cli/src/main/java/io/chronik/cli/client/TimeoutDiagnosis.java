package io.chronik.cli.client;

import io.chronik.admin.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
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

/// Finds out after a time-out whose answer is missing. The clients do not say: they ask a first node where all are, and
/// then wait for an address that the cluster has named and that nobody answers at.
public final class TimeoutDiagnosis {
    private static final int PATIENCE_MS = 1_500;
    private static final short VERSION = 0;

    private TimeoutDiagnosis() {}

    /// Whether `error` comes from a time-out of the Kafka clients.
    public static boolean isTimeout(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof TimeoutException) {
                return true;
            }
        }
        return false;
    }

    /// One line that names the address, found out in a few seconds.
    public static String reason(ConnectionOptions connection) {
        Map<String, Object> properties;
        try {
            properties = connection.clientProperties();
        } catch (Failure gone) {
            return String.valueOf(gone.getMessage());
        }
        String bootstrap = String.valueOf(properties.get("bootstrap.servers"));
        String slow = "timeout: no response from " + bootstrap + " within " + connection.timeoutMs() / 1_000
                + " s; increase --timeout to wait longer";
        // Who they are is asked without TLS and without a name.
        return switch (String.valueOf(properties.getOrDefault("security.protocol", "PLAINTEXT"))) {
            case "PLAINTEXT" -> unreachable(bootstrap).orElse(slow);
            case "SSL", "SASL_SSL" -> withoutTls(bootstrap).orElse(slow);
            default -> slow;
        };
    }

    /// A node that is asked for TLS and has none closes the connection without a word, and the clients try again.
    private static Optional<String> withoutTls(String bootstrap) {
        for (InetSocketAddress address : addresses(bootstrap)) {
            try {
                if (certificates(address).isEmpty())
                    return Optional.of(ProtocolCheck.noTls(address.getHostString() + ":" + address.getPort()));
            } catch (IOException e) {
                // The next one may answer.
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
                        + " requires authentication, pass the client properties with --command-config FILE");
    }

    private static List<Node> nodes(InetSocketAddress address) throws IOException {
        var request = new DescribeClusterRequest.Builder(new DescribeClusterRequestData()).build(VERSION);
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(PATIENCE_MS);
            socket.connect(address, PATIENCE_MS);
            return List.copyOf(((DescribeClusterResponse) RawRequest.call(socket, request))
                    .nodes()
                    .values());
        }
    }

    private static Optional<String> unreachable(Node node) {
        String address = node.host() + ":" + node.port();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.host(), node.port()), PATIENCE_MS);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot connect to node " + node.id() + " at " + address + " (" + e.getMessage()
                    + "); the cluster advertises this address to clients, so check the node's advertised.listeners");
        }
    }
}
