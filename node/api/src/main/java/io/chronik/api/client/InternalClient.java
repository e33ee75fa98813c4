package io.chronik.api.client;

import static java.util.Objects.requireNonNull;

import io.chronik.host.config.HostPort;
import io.chronik.net.tls.Encryption;
import io.chronik.tls.InterNodeTls;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.jspecify.annotations.Nullable;

/// The configuration with which a Kafka client inside a node connects to the cluster: through the internal
/// listeners, starting with this node's `own`.
public record InternalClient(HostPort own, InterNodeTls tls) {
    private static final int TIMEOUT_MS = 5_000;
    private static final String KEYS = "chronik.nodes.tls";

    /// Properties for an admin client, producer or consumer. They change once the cluster requires TLS.
    public Map<String, Object> clientProperties(Impersonation impersonation) {
        Map<String, Object> all = new HashMap<>();
        all.put("bootstrap.servers", own.toString());
        all.put("client.id", impersonation.clientId());
        all.put("default.api.timeout.ms", TIMEOUT_MS);
        all.put("request.timeout.ms", TIMEOUT_MS);
        all.put("enable.metrics.push", false);
        all.put("metric.reporters", "");
        if (tls.mode() == Encryption.Mode.REQUIRED) {
            all.put("security.protocol", "SSL");
            all.put("ssl.engine.factory.class", Engines.class);
            all.put(KEYS, tls);
        }
        return all;
    }

    /// Gives a client the node's keys as they are when it connects.
    public static final class Engines implements SslEngineFactory {
        private @Nullable InterNodeTls tls;

        @Override
        public void configure(Map<String, ?> properties) {
            tls = (InterNodeTls) properties.get(KEYS);
        }

        @Override
        public SSLEngine createClientSslEngine(String host, int port, String identification) {
            return requireNonNull(tls).checkingEngine();
        }

        @Override
        public SSLEngine createServerSslEngine(String host, int port) {
            throw new UnsupportedOperationException("for clients only");
        }

        @Override
        public boolean shouldBeRebuilt(Map<String, Object> properties) {
            return false;
        }

        @Override
        public Set<String> reconfigurableConfigs() {
            return Set.of();
        }

        @Override
        public @Nullable KeyStore keystore() {
            return null;
        }

        @Override
        public @Nullable KeyStore truststore() {
            return null;
        }

        @Override
        public void close() {}
    }
}
