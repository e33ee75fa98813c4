package io.chronik.links.source;

import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.HostResolver;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.MetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/// Kafka's network client, built for use inside a node: the size of a response is limited, and it logs nothing.
/// Closing `client` closes everything.
record SourceNetwork(NetworkClient client, Selector selector) {
    /// Kafka's client logs every failed connection attempt, and whole requests at the debug level. A link reports
    /// each cause once, in its own words.
    static final LogContext SILENT = new LogContext() {
        @Override
        public Logger logger(Class<?> type) {
            return NOPLogger.NOP_LOGGER;
        }
    };

    private static final int MAX_REQUESTS_IN_FLIGHT = 1;

    /// Blocks while an OAuth token is fetched.
    ///
    /// @throws org.apache.kafka.common.KafkaException if the keys cannot be used, or there is no token
    static SourceNetwork open(
            AdminClientConfig config,
            MetadataUpdater metadata,
            MetadataRecoveryStrategy recovery,
            HostResolver resolver,
            SourceBuffers buffers) {
        Selector selector = new Selector(
                NetworkReceive.UNLIMITED,
                config.getLong(AdminClientConfig.CONNECTIONS_MAX_IDLE_MS_CONFIG),
                new Metrics(),
                Time.SYSTEM,
                "link",
                Map.of(),
                false,
                false,
                ClientUtils.createChannelBuilder(config, Time.SYSTEM, SILENT),
                buffers,
                SILENT);
        NetworkClient client = new NetworkClient(
                metadata,
                null,
                selector,
                config.getString(AdminClientConfig.CLIENT_ID_CONFIG),
                MAX_REQUESTS_IN_FLIGHT,
                config.getLong(AdminClientConfig.RECONNECT_BACKOFF_MS_CONFIG),
                config.getLong(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG),
                config.getInt(AdminClientConfig.SEND_BUFFER_CONFIG),
                config.getInt(AdminClientConfig.RECEIVE_BUFFER_CONFIG),
                config.getInt(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG),
                config.getLong(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG),
                config.getLong(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG),
                Time.SYSTEM,
                true,
                new ApiVersions(),
                null,
                SILENT,
                resolver,
                null,
                config.getInt(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG),
                recovery,
                BootstrapConfiguration.DISABLED,
                false);
        return new SourceNetwork(client, selector);
    }
}
