package io.chronik.cli.apply;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.security.IdentityAdmin;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/// The connections of one command. Each opens on first use, so a file needs only the features that it names.
record ClusterClients(
        Admin admin,
        Map<String, Object> properties,
        ExtensionClient extensions,
        IdentityAdmin identities,
        RegistryConnection registryConnection)
        implements AutoCloseable {
    /// `admin` stays the caller's to close.
    ClusterClients(Admin admin, Map<String, Object> properties) {
        this(
                admin,
                properties,
                new ExtensionClient(properties),
                new IdentityAdmin(properties),
                new RegistryConnection(properties));
    }

    RegistryClient registry() {
        return new RegistryClient(registryConnection::send);
    }

    @Override
    public void close() {
        extensions.close();
        identities.close();
        registryConnection.close();
    }
}
