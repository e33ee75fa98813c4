package io.chronik.admin.carrier;

import static org.apache.kafka.clients.admin.AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG;
import static org.apache.kafka.clients.admin.AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG;

import io.chronik.admin.Failure;
import io.chronik.admin.NodeClient;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Sends requests to the schema registry of a cluster, through the first bootstrap server that responds. It
/// connects on first use. Thread-safe; requests are sent one at a time.
public final class RegistryConnection implements AutoCloseable {
    /// Longer than a node retries a request across a failover.
    private static final int TIMEOUT_MS = 30_000;

    private final Map<String, Object> properties;
    private final List<Node> servers = new ArrayList<>();
    private @Nullable NodeClient client;
    private boolean isClosed;

    /// `properties` are admin client properties, including TLS and SASL.
    public RegistryConnection(Map<String, Object> properties) {
        this.properties = new HashMap<>(properties);
        this.properties.put(REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
    }

    /// Whether `failure` means that the broker has no built-in schema registry.
    public static boolean isUnsupported(Failure failure) {
        return failure.getCause() instanceof UnsupportedVersionException;
    }

    /// Blocks until the response arrives. An error of the registry's API is returned as a response.
    ///
    /// @throws Failure if no broker responds, authentication fails, or the broker [has no registry][#isUnsupported]
    public synchronized RegistryResponse send(RegistryRequest request) {
        DescribeClusterRequestData carrier = RegistryCodec.withField(
                new DescribeClusterRequestData(), RegistryCodec.TAG, out -> RegistryCodec.write(out, request));
        if (request.method().equals("GET")) {
            return responseIn(sendToAny(carrier));
        }
        // A change must not be sent twice, so a request without effect finds a live server first.
        sendToAny(new DescribeClusterRequestData());
        return responseIn(sendToFirst(carrier));
    }

    /// Leaves the server that responded at the head of `servers`.
    private DescribeClusterResponseData sendToAny(DescribeClusterRequestData request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return sendToFirst(request);
            } catch (Failure failure) {
                if (!(failure.getCause() instanceof NetworkException) || attempt >= servers.size()) {
                    throw failure;
                }
                servers.addLast(servers.removeFirst());
            }
        }
    }

    private DescribeClusterResponseData sendToFirst(DescribeClusterRequestData request) {
        NodeClient open = client();
        Node server = servers.getFirst();
        try {
            return open.send(server, new DescribeClusterRequest.Builder(request), DescribeClusterResponse.class)
                    .data();
        } catch (Failure failure) {
            if (failure.getCause() instanceof NetworkException cause) {
                throw new Failure("the broker at " + address() + " is not responding", cause);
            }
            throw isUnsupported(failure) ? noRegistry() : failure;
        }
    }

    private NodeClient client() {
        if (isClosed) {
            throw new Failure("the connection to the schema registry is closed");
        }
        if (client == null) {
            client = new NodeClient(properties);
            for (String server : new AdminClientConfig(properties).getList(BOOTSTRAP_SERVERS_CONFIG)) {
                servers.add(new Node(-1 - servers.size(), Utils.getHost(server), Utils.getPort(server)));
            }
        }
        return client;
    }

    private RegistryResponse responseIn(DescribeClusterResponseData carrier) {
        NodeClient.check(carrier.errorCode(), carrier.errorMessage(), "the schema registry at " + address());
        ByteBuffer field = RegistryCodec.field(carrier, RegistryCodec.TAG).orElseThrow(this::noRegistry);
        return RegistryCodec.readResponse(field);
    }

    private Failure noRegistry() {
        String message = "the broker at " + address() + " has no built-in schema registry: it is Apache Kafka,"
                + " an older Chronik, or has chronik.registry.enable=false";
        return new Failure(message, new UnsupportedVersionException(message));
    }

    private String address() {
        return Utils.formatAddress(servers.getFirst().host(), servers.getFirst().port());
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
