package io.chronik.tls;

import static java.util.Objects.requireNonNull;

import io.chronik.host.config.HttpConfig;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.lane.Lanes;
import io.chronik.metadata.source.ClusterMetadata;
import io.chronik.net.tls.Encryption;
import io.chronik.tls.renewal.ExpiryWarnings;
import io.chronik.tls.renewal.NodeIssuer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// All of a node's TLS: between nodes, from the cluster's settings, on the HTTP port, and on each client listener.
public record NodeTls(
        InterNodeTls nodes,
        ClusterTls ofCluster,
        HttpTls http,
        HttpTls registry,
        Map<Listener, Encryption> clients,
        ExpiryWarnings warnings) {

    /// Reads and checks all keys, so that a node with a bad one fails before it writes or registers. An internal
    /// listener with the protocol SSL uses the node's key files; any other uses the certificate from the cluster's
    /// settings. Blocks on the disk.
    public static NodeTls open(NodeConfig config, Lanes lanes, CertificateMeter metrics) throws InvalidKeysException {
        ExpiryWarnings warnings = new ExpiryWarnings(
                config.nodeId(), Duration.ofDays(config.settings().number("chronik.certificate.warning.days")));
        CertificateMeter meter = (shownBy, expiry) -> {
            metrics.onCertificate(shownBy, expiry);
            warnings.onCertificate(shownBy, expiry);
        };
        KeyFileWatcher watch = new KeyFileWatcher(lanes.lane("keys"), lanes.workers(), meter);
        Listener internal = config.listeners().internal();
        InterNodeTls nodes = new InterNodeTls(config.settings(), internal.name());
        boolean byFiles = internal.securityProtocol().equals("SSL");
        if (byFiles)
            watch.watch(config.settings(), internal.name(), keys -> nodes.use(keys, Encryption.Mode.REQUIRED, true));
        ClusterTls ofCluster =
                new ClusterTls(config.storage().directory(), config.nodeId(), byFiles ? new InterNodeTls() : nodes);
        HttpTls http = http(config, config.httpIsEncrypted(), ofCluster, watch);
        boolean onlyRegistryIsHttps = HttpConfig.isRegistryHttps(config.settings()) && !config.httpIsEncrypted();
        HttpTls registry = onlyRegistryIsHttps ? http(config, true, ofCluster, watch) : http;
        Map<Listener, Encryption> clients = new HashMap<>();
        for (Listener listener : config.listeners().clients())
            clients.put(listener, client(config.settings(), listener, ofCluster, watch));
        ofCluster.addKeyConsumer(keys -> meter.onCertificate(ExpiryWarnings.NODE, keys.expiries()));
        AtomicBoolean renews = new AtomicBoolean();
        ofCluster.addKeyConsumer(keys -> {
            if (NodeIssuer.hasIssued(keys.certificate()) && !renews.getAndSet(true)) watch.poll(ofCluster::renew);
        });
        ofCluster.restore();
        return new NodeTls(nodes, ofCluster, http, registry, Map.copyOf(clients), warnings);
    }

    /// The findings for health: the certificates that expire soon.
    public List<String> findings() {
        return warnings.findings(Instant.now(), ofCluster.isOn());
    }

    /// The TLS of a client listener.
    public Encryption of(Listener listener) {
        return requireNonNull(clients.get(listener));
    }

    private static Encryption client(
            NodeSettings settings, Listener listener, ClusterTls ofCluster, KeyFileWatcher watch)
            throws InvalidKeysException {
        if (!listener.securityProtocol().endsWith("SSL")) return ofCluster.ofListener(settings, listener.name());
        ListenerTls own =
                new ListenerTls(settings, listener.name(), SecurityProtocol.forName(listener.securityProtocol()));
        watch.watch(settings, listener.name(), own);
        return own;
    }

    /// An `https://` listener uses its own keys if the settings name some, and otherwise the node's.
    private static HttpTls http(NodeConfig config, boolean isHttps, ClusterTls ofCluster, KeyFileWatcher watch)
            throws InvalidKeysException {
        boolean isOn = config.listeners().http() != null || config.listeners().registry() != null;
        HttpTls http = isHttps ? HttpTls.always(config.settings()) : HttpTls.following(ofCluster, config.settings());
        NodeSettings own = config.settings().ofListener(HttpTls.LISTENER);
        boolean hasOwn = own.isSet("ssl.keystore.location") || own.isSet("ssl.keystore.certificate.chain");
        if (isHttps && hasOwn) watch.watch(config.settings(), HttpTls.LISTENER, http);
        else if (isOn) ofCluster.addKeyConsumer(http);
        return http;
    }

    /// Applies the cluster's settings whenever they change. `onRequired` runs when plaintext connections stop being
    /// allowed.
    public void follow(ClusterMetadata metadata, Executor workers, Runnable onRequired) {
        metadata.addListener(delta -> {
            if (delta.configs().isEmpty() && !delta.everything()) return;
            workers.execute(() -> {
                if (ofCluster.apply(metadata::image)) onRequired.run();
            });
        });
    }
}
