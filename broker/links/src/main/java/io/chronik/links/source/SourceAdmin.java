package io.chronik.links.source;

import java.net.InetSocketAddress;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ChronikAdminClients;
import org.apache.kafka.clients.admin.internals.AdminMetadataManager;
import org.apache.kafka.common.Cluster;

/// Creates admin clients of a source. Unlike those from `Admin.create`, they limit the size of a response, so a wrong
/// port cannot exhaust the node's heap.
public final class SourceAdmin {
    private SourceAdmin() {}

    /// Connects on the first request, but blocks while an OAuth token is fetched.
    ///
    /// @throws org.apache.kafka.common.KafkaException if the keys cannot be used, or there is no token
    public static Admin create(SourceConfig source, String clientId) {
        AdminClientConfig config = new AdminClientConfig(source.clientProperties(clientId));
        AdminMetadataManager metadata = new AdminMetadataManager(
                SourceNetwork.SILENT,
                config.getLong(AdminClientConfig.RETRY_BACKOFF_MS_CONFIG),
                config.getLong(AdminClientConfig.METADATA_MAX_AGE_CONFIG),
                false);
        metadata.update(
                Cluster.bootstrap(source.addresses().stream()
                        .map(address -> InetSocketAddress.createUnresolved(address.host(), address.port()))
                        .toList()),
                System.currentTimeMillis());
        NetworkClient client = SourceNetwork.open(
                        config,
                        metadata.updater(),
                        MetadataRecoveryStrategy.REBOOTSTRAP,
                        new DefaultHostResolver(),
                        new SourceBuffers(0))
                .client();
        try {
            return ChronikAdminClients.create(config, metadata, client);
        } catch (RuntimeException failure) {
            client.close();
            throw failure;
        }
    }
}
