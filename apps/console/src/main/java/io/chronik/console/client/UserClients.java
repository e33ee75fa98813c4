package io.chronik.console.client;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.link.LinkClient;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaCache;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;

/// The connections of one user to the cluster, and the schemas that this user has read. Thread-safe.
final class UserClients implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final Admin admin;
    private final IdleConnections<NodeClient> nodeClients;
    private final IdleConnections<RegistryConnection> registries;
    private final IdleConnections<LinkClient> linkClients;
    private final IdleConnections<ExtensionClient> extensions;
    private final SchemaCache schemas = new SchemaCache();

    UserClients(Map<String, Object> properties) {
        this.admin = Admin.create(properties);
        this.nodeClients = new IdleConnections<>(() -> new NodeClient(properties), NodeClient::close);
        this.registries = new IdleConnections<>(() -> new RegistryConnection(properties), RegistryConnection::close);
        this.linkClients = new IdleConnections<>(() -> new LinkClient(properties), LinkClient::close);
        this.extensions = new IdleConnections<>(() -> new ExtensionClient(properties), ExtensionClient::close);
    }

    Admin admin() {
        return admin;
    }

    <T> T withNodeClient(Function<NodeClient, T> work) {
        return nodeClients.with(work);
    }

    <T> T withLinkClient(Function<LinkClient, T> work) {
        return linkClients.with(work);
    }

    <Q, A> A send(Extension<Q, A> extension, Q request) {
        return extensions.with(client -> client.send(extension, request));
    }

    RegistryResponse sendToRegistry(RegistryRequest request) {
        try {
            return registries.with(connection -> connection.send(request));
        } catch (Failure e) {
            if (!RegistryConnection.isUnsupported(e)) throw e;
            throw new Failure(
                    "the schema registry is switched off on this node (chronik.registry.enable=false)", e.getCause());
        }
    }

    RecordDecoder decoder() {
        return new RecordDecoder(new RegistryClient(this::sendToRegistry), schemas, System::currentTimeMillis);
    }

    @Override
    public void close() {
        nodeClients.close();
        registries.close();
        linkClients.close();
        extensions.close();
        admin.close(CLOSE_TIMEOUT);
    }
}
