package io.chronik.protocol.extension;

import static org.apache.kafka.clients.admin.AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG;
import static org.apache.kafka.clients.admin.AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG;

import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Sends DescribeCluster requests to the first bootstrap server that responds. It connects on first use. Not
/// thread-safe.
public final class BootstrapConnection implements AutoCloseable {
    private final Map<String, Object> properties;
    private final List<Node> servers = new ArrayList<>();
    private @Nullable NodeClient client;
    private boolean wasConnected;
    private boolean isClosed;

    /// `properties` are admin client properties, including TLS and SASL.
    public BootstrapConnection(Map<String, Object> properties, int timeoutMs) {
        this.properties = new HashMap<>(properties);
        this.properties.put(REQUEST_TIMEOUT_MS_CONFIG, timeoutMs);
    }

    /// Use it for a request that may be sent twice. Tries the servers in turn.
    public DescribeClusterResponseData sendToAny(DescribeClusterRequestData request) {
        // The server may have closed the connection since the last request, so that attempt does not count.
        int attempt = wasConnected ? 0 : 1;
        wasConnected = false;
        for (; ; attempt++) {
            try {
                DescribeClusterResponseData response = sendToFirst(request);
                wasConnected = true;
                return response;
            } catch (Failure failure) {
                if (!(failure.getCause() instanceof NetworkException) || attempt >= servers.size()) {
                    throw failure;
                }
                servers.addLast(servers.removeFirst());
            }
        }
    }

    /// Use it for a change, which must not be sent twice. A request without effect finds a live server first.
    public DescribeClusterResponseData sendOnce(DescribeClusterRequestData request) {
        sendToAny(new DescribeClusterRequestData());
        return sendToFirst(request);
    }

    /// The server that the last request was sent to.
    public String address() {
        return Utils.formatAddress(servers.getFirst().host(), servers.getFirst().port());
    }

    private DescribeClusterResponseData sendToFirst(DescribeClusterRequestData request) {
        return sendToSame(new DescribeClusterRequest.Builder(request), DescribeClusterResponse.class)
                .data();
    }

    /// Sends any request to the server that the last one was sent to.
    public <R extends AbstractResponse> R sendToSame(AbstractRequest.Builder<?> request, Class<R> responseType) {
        NodeClient open = client();
        try {
            return open.send(servers.getFirst(), request, responseType);
        } catch (Failure failure) {
            if (failure.getCause() instanceof NetworkException cause) {
                throw new Failure("the broker at " + address() + " is not responding", cause);
            }
            throw failure;
        }
    }

    private NodeClient client() {
        if (isClosed) {
            throw new Failure("the connection to the cluster is closed");
        }
        if (client == null) {
            client = new NodeClient(properties);
            for (String server : new AdminClientConfig(properties).getList(BOOTSTRAP_SERVERS_CONFIG)) {
                servers.add(new Node(-1 - servers.size(), Utils.getHost(server), Utils.getPort(server)));
            }
        }
        return client;
    }

    @Override
    public void close() {
        isClosed = true;
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
