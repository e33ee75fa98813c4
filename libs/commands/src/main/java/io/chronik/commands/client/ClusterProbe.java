package io.chronik.commands.client;

import io.chronik.tls.NodeUri;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.utils.Utils;
/// Asks a node, before any credential is sent, whether it belongs to a cluster (KIP-1242). This finds an address that
/// another cluster has taken over. It proves nothing: the Kafka client verifies the certificate.

public final class ClusterProbe {
    private static final short VERSION_WITH_CLUSTER_ID = 5;
    private static final int TIMEOUT_MS = 5_000;
    /// On a busy machine, loading the classes for the first attempt can outlast the node's authentication timeout.
    private static final int ATTEMPTS = 3;

    private ClusterProbe() {}

    /// The endpoints of the listener that responds at `address`, each with that address.
    public static List<LoginEndpoint> behind(String address, String clusterId, List<LoginEndpoint> advertised) {
        List<LoginEndpoint> samePortFirst = advertised.stream()
                .sorted(Comparator.comparing(each -> each.port() != Utils.getPort(address)))
                .toList();
        try {
            String listener = identify(address, clusterId, samePortFirst)
                    .map(found -> bestMatch(found, samePortFirst).listener())
                    .orElse("");
            return advertised.stream()
                    .filter(each -> each.listener().equals(listener))
                    .map(each -> each.at(address))
                    .toList();
        } catch (SocketTimeoutException _) {
            return List.of();
        }
    }

    /// All listeners of a node confirm its id, so they are told apart by their mechanisms and certificates.
    private static LoginEndpoint bestMatch(LoginEndpoint found, List<LoginEndpoint> advertised) {
        List<LoginEndpoint> alike = advertised.stream()
                .filter(each -> each.node() == found.node() && each.isEncrypted() == found.isEncrypted())
                .toList();
        if (alike.size() == 1) return found;
        try (Socket plain = BootstrapServers.connect(found.address());
                Socket socket = prepared(plain, found)) {
            List<String> offered =
                    RawRequest.saslHandshake(socket, found.mechanism()).enabledMechanisms();
            boolean hasClusterCa = socket instanceof SSLSocket tls
                    && NodeUri.of((X509Certificate) tls.getSession().getPeerCertificates()[0])
                            .isPresent();
            return alike.stream()
                    .filter(each -> offered.contains(each.mechanism()))
                    .min(Comparator.comparing(each -> each.clusterCa() != hasClusterCa))
                    .orElse(found);
        } catch (IOException _) {
            return found;
        }
    }

    /// The one of `candidates` that listens at `address`.
    ///
    /// @throws SocketTimeoutException if that is unknown
    static Optional<LoginEndpoint> identify(String address, String clusterId, List<LoginEndpoint> candidates)
            throws SocketTimeoutException {
        for (boolean isEncrypted : List.of(true, false)) {
            List<LoginEndpoint> alike = candidates.stream()
                    .filter(each -> each.isEncrypted() == isEncrypted)
                    .toList();
            if (alike.isEmpty()) continue;
            for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
                try {
                    Optional<LoginEndpoint> found = ask(address, clusterId, alike);
                    if (found.isPresent()) return found;
                    break;
                } catch (SocketTimeoutException slow) {
                    if (attempt == ATTEMPTS) throw slow;
                } catch (IOException | RuntimeException _) {
                    // If it persists, nothing listens there, or something with another protocol.
                }
            }
        }
        return Optional.empty();
    }

    /// One connection for all, because a load balancer may pass the next one to another node.
    private static Optional<LoginEndpoint> ask(String address, String clusterId, List<LoginEndpoint> alike)
            throws IOException {
        try (Socket plain = BootstrapServers.connect(address);
                Socket socket = prepared(plain, alike.getFirst().at(address))) {
            for (LoginEndpoint each : alike)
                if (isNode(socket, clusterId, each.node())) return Optional.of(each.at(address));
            return Optional.empty();
        }
    }

    private static Socket prepared(Socket plain, LoginEndpoint endpoint) throws IOException {
        plain.setSoTimeout(TIMEOUT_MS);
        plain.setTcpNoDelay(true);
        return endpoint.isEncrypted() ? TlsProbe.unverified(plain, endpoint.host()) : plain;
    }

    private static boolean isNode(Socket socket, String clusterId, int node) throws IOException {
        var data = new ApiVersionsRequestData()
                .setClientSoftwareName("chronik-cli")
                .setClientSoftwareVersion("1")
                .setClusterId(clusterId)
                .setNodeId(node);
        var response =
                (ApiVersionsResponse) RawRequest.call(socket, new ApiVersionsRequest(data, VERSION_WITH_CLUSTER_ID));
        return response.data().errorCode() == Errors.NONE.code();
    }
}
