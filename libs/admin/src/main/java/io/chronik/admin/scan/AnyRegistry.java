package io.chronik.admin.scan;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.protocol.Failure;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Reads the schema registry through the bootstrap server, or through another node if that has the registry disabled.
/// Thread-safe.
final class AnyRegistry implements AutoCloseable {
    private final Map<String, Object> properties;
    private final Supplier<Collection<Node>> nodes;
    private final RegistryConnection bootstrap;

    /// The last other node that had a registry.
    private volatile @Nullable RegistryConnection other;

    AnyRegistry(Map<String, Object> properties, Supplier<Collection<Node>> nodes) {
        this.properties = properties;
        this.nodes = nodes;
        bootstrap = new RegistryConnection(properties);
    }

    /// See [RegistryConnection#send].
    RegistryResponse send(RegistryRequest request) {
        try {
            return bootstrap.send(request);
        } catch (Failure e) {
            if (!RegistryConnection.isUnsupported(e) || !request.method().equals("GET")) throw e;
            return sendToOther(request, e);
        }
    }

    private synchronized RegistryResponse sendToOther(RegistryRequest request, Failure unsupported) {
        Failure failure = unsupported;
        RegistryConnection known = other;
        try {
            if (known != null) return known.send(request);
        } catch (Failure e) {
            // An outage must not pass for a cluster without a registry.
            failure = e;
        }
        for (Node node : nodes.get()) {
            Map<String, Object> ofNode = new HashMap<>(properties);
            ofNode.put("bootstrap.servers", Utils.formatAddress(node.host(), node.port()));
            var connection = new RegistryConnection(ofNode);
            try {
                RegistryResponse response = connection.send(request);
                other = connection;
                if (known != null) known.close();
                return response;
            } catch (Failure e) {
                connection.close();
                if (!RegistryConnection.isUnsupported(e)) failure = e;
            }
        }
        throw failure;
    }

    @Override
    public void close() {
        bootstrap.close();
        RegistryConnection known = other;
        if (known != null) known.close();
    }
}
