package io.chronik.tls;

import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.net.tls.Encryption;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// TLS that the cluster's dynamic settings enable on ports that are already open: `chronik.security`,
/// `chronik.tls.authorities` and this node's `chronik.tls.certificate`.
///
/// The last valid values are stored next to the node's key. A restarting node needs them before it has any
/// metadata, because the other nodes may accept only TLS.
///
///     <dataDir>/tls/node.key          generated for the first certificate signing request; also the issuer's key
///     <dataDir>/tls/certificate.pem   the certificates that the node was given; see [SelfRenewal]
///     <dataDir>/tls/authorities.pem   the trusted CAs
///     <dataDir>/tls/security          off, optional or required
///     <dataDir>/tls/copy              all of them again; see [StoredTls]
public final class ClusterTls {
    public static final String DIRECTORY = "tls";
    public static final String KEY = "node.key";
    public static final String CERTIFICATE = "certificate.pem";
    public static final String AUTHORITIES = "authorities.pem";
    public static final String SECURITY = "security";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterTls.class);

    /// The three settings. One that is not set is an empty string.
    private record Settings(String security, String certificate, String authorities) {
        static final Settings NONE = new Settings(SecurityMode.OFF, "", "");

        static Settings of(ClusterImage image, int nodeId) {
            Map<String, String> all = image.configOf(ClusterImage.ALL_NODES);
            Map<String, String> own =
                    image.configOf(new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(nodeId)));
            return new Settings(
                    SecurityMode.of(all),
                    own.getOrDefault("chronik.tls.certificate", ""),
                    all.getOrDefault("chronik.tls.authorities", ""));
        }

        boolean hasCertificate() {
            return !certificate.isBlank() && !authorities.isBlank();
        }
    }

    private final Path directory;
    private final StoredTls stored;
    private final int nodeId;
    private final InterNodeTls nodes;
    private final InstantSource clock;
    private final SelfRenewal renewal = new SelfRenewal();
    private final List<WatchedKeys.KeyConsumer> others = new ArrayList<>();
    /// The settings that were last applied or found invalid.
    private Settings seen = Settings.NONE;

    private Settings restored = Settings.NONE;
    /// The settings behind the keys in use.
    private Settings used = Settings.NONE;
    /// The value of `chronik.tls.certificate` that the stored certificate replaces, or empty. Null before the first.
    private @Nullable String superseded;
    private volatile String security = SecurityMode.OFF;
    private volatile boolean hasKeys;

    /// `nodes` receives the keys too. If the internal listener has its own key files, pass an instance that it does
    /// not use.
    public ClusterTls(Path dataDir, int nodeId, InterNodeTls nodes) {
        this(dataDir, nodeId, nodes, InstantSource.system());
    }

    /// `clock` is the machine's, by which TLS verifies certificates.
    public ClusterTls(Path dataDir, int nodeId, InterNodeTls nodes, InstantSource clock) {
        this.clock = clock;
        this.directory = dataDir.resolve(DIRECTORY);
        this.stored = new StoredTls(dataDir);
        this.nodeId = nodeId;
        this.nodes = nodes;
    }

    /// Also gives this node's keys to `other`. Call it before [#restore].
    public synchronized void addKeyConsumer(WatchedKeys.KeyConsumer other) {
        others.add(other);
    }

    /// Loads the stored certificate, before the cluster's settings are known. Blocks on the disk.
    ///
    /// @throws InvalidKeysException if the node's `ssl.*` settings do not work with its certificate
    public synchronized void restore() throws InvalidKeysException {
        if (Files.notExists(directory)) return;
        Settings kept;
        KeyMaterial keys;
        try {
            stored.recover();
            if (Files.notExists(file(CERTIFICATE))) return;
            kept = new Settings(stored.read(SECURITY).strip(), stored.read(CERTIFICATE), stored.read(AUTHORITIES));
            renewal.restore(NodeKey.issuer(stored.read(KEY)));
            keys = keys(kept);
        } catch (IOException | InvalidKeysException bad) {
            LOG.atWarn()
                    .addKeyValue("directory", directory)
                    .addKeyValue("reason", bad.getMessage())
                    .log("cannot use this node's stored TLS certificate");
            return;
        }
        use(kept, keys);
        if (keys.expiry().isBefore(clock.instant()))
            LOG.atError()
                    .addKeyValue("validUntil", keys.expiry())
                    .log("this node's certificate has expired, so no node or client accepts it; stop the node, and"
                            + " issue a new one with `chronik security admit " + nodeId + " --data-dir "
                            + directory.getParent() + "`");
        restored = kept;
        seen = kept;
        security = kept.security;
    }

    /// Applies the settings if they have changed, and returns whether TLS has just become required. `newest` is
    /// read under the lock, so that a late call cannot restore older settings. Blocks on the disk.
    public synchronized boolean apply(Supplier<ClusterImage> newest) {
        Settings now = withAdmitted(Settings.of(newest.get(), nodeId));
        verifyFiles();
        if (now.equals(seen)) return false;
        boolean before = seen.security.equals(SecurityMode.REQUIRED);
        seen = now;
        try {
            if (now.hasCertificate()) {
                use(now, keys(now));
                keep(now);
            }
        } catch (IOException | InvalidKeysException bad) {
            LOG.atWarn()
                    .addKeyValue("reason", bad.getMessage())
                    .log("cannot use the certificate in chronik.tls.certificate; keeping the previous certificate");
        }
        if (!security.equals(now.security))
            LOG.atInfo()
                    .addKeyValue("security", now.security)
                    .log("the security mode of this node's listeners changed");
        security = now.security;
        return now.security.equals(SecurityMode.REQUIRED) && !before;
    }

    /// `chronik security admit` gives a stopped node a certificate that the cluster's settings lack. It stays in
    /// use until that setting changes, or the node would return to an expired one.
    private Settings withAdmitted(Settings cluster) {
        if (superseded == null)
            superseded = isOlder(cluster.certificate, restored.certificate) ? cluster.certificate : "";
        if (!superseded.equals(cluster.certificate)) superseded = "";
        return superseded.isEmpty()
                ? cluster
                : new Settings(cluster.security, restored.certificate, cluster.authorities);
    }

    private static boolean isOlder(String chain, String other) {
        if (chain.isBlank() || other.isBlank() || chain.equals(other)) return false;
        try {
            return issuedAt(chain).isBefore(issuedAt(other));
        } catch (InvalidKeysException reportedWhenUsed) {
            return false;
        }
    }

    private static Instant issuedAt(String chain) throws InvalidKeysException {
        return Pem.certificates(chain, CERTIFICATE).getFirst().getNotBefore().toInstant();
    }

    /// Renews the certificate if the node may, and it is due.
    public synchronized void renew() {
        try {
            Optional<KeyMaterial> renewed = renewal.renewed(clock.instant());
            if (renewed.isPresent()) use(used, renewed.get());
        } catch (InvalidKeysException bad) {
            LOG.atError().addKeyValue("reason", bad.getMessage()).log("cannot use this node's renewed certificate");
        }
    }

    /// The key that the CA can certify, so that this node renews its certificate by itself.
    public synchronized PublicKey issuerKey() {
        return renewal.issuerKey();
    }

    private KeyMaterial keys(Settings settings) throws InvalidKeysException {
        KeyMaterial keys = new KeyMaterial(
                NodeKey.read(file(KEY)).getPrivate(),
                Pem.certificates(settings.certificate, "chronik.tls.certificate"),
                Pem.certificates(settings.authorities, "chronik.tls.authorities"));
        keys.entries().getFirst().check("chronik.tls.certificate");
        return renewal.onGiven(keys, clock.instant());
    }

    private void use(Settings settings, KeyMaterial keys) throws InvalidKeysException {
        Encryption.Mode mode =
                settings.security.equals(SecurityMode.REQUIRED) ? Encryption.Mode.REQUIRED : Encryption.Mode.ACCEPTED;
        for (WatchedKeys.KeyConsumer other : others) other.use(keys);
        nodes.use(keys, mode, !settings.security.equals(SecurityMode.OFF));
        used = settings;
        hasKeys = true;
    }

    /// Replaces the files that are damaged or missing. Blocks on the disk.
    public synchronized void verifyFiles() {
        try {
            if (!stored.hasCopy() && restored.hasCertificate()) keep(restored);
            else stored.verify();
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("reason", e.toString()).log("could not write this node's TLS files; will retry");
        }
    }

    private void keep(Settings settings) throws IOException {
        stored.write(settings.authorities, settings.security, settings.certificate, renewal.keysInUse());
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    /// The TLS of a client listener that has no keys of its own. Call it before [#restore].
    public synchronized Encryption ofListener(NodeSettings settings, String listener) {
        ClientListenerTls tls = new ClientListenerTls(
                settings.ofListener(listener), TlsOptions.ofCluster(settings, listener, ClientAuth.OPTIONAL));
        // Before the HTTP port, so that a new certificate there means that Kafka clients get it too.
        others.addFirst(tls);
        return tls;
    }

    /// Whether the cluster has a CA, which is the first step of securing it.
    public static boolean hasCa(ClusterImage image) {
        return !Settings.of(image, -1).authorities.isBlank();
    }

    /// Whether clients are offered TLS, and with it SASL authentication.
    public boolean isOn() {
        return !security.equals(SecurityMode.OFF);
    }

    /// The mode of the listeners that have no keys of their own. Optional TLS is not offered without a certificate.
    Encryption.Mode modeOfClients() {
        return switch (security) {
            case SecurityMode.REQUIRED -> Encryption.Mode.REQUIRED;
            case SecurityMode.OFF -> Encryption.Mode.NEVER;
            default -> hasKeys ? Encryption.Mode.ACCEPTED : Encryption.Mode.NEVER;
        };
    }

    private final class ClientListenerTls implements Encryption, WatchedKeys.KeyConsumer {
        private final NodeSettings settings;
        private final TlsOptions options;
        private volatile @Nullable SslContext context;
        /// Created on first use, because most nodes never use TLS.
        private volatile @Nullable CertificatePrincipals names;

        ClientListenerTls(NodeSettings settings, TlsOptions options) {
            this.settings = settings;
            this.options = options;
        }

        @Override
        public void use(KeyMaterial keys) throws InvalidKeysException {
            context = options.server(keys);
        }

        @Override
        public Mode mode() {
            return modeOfClients();
        }

        @Override
        public SslContext context() {
            SslContext now = context;
            if (now == null) throw new IllegalStateException("this node has no certificate yet");
            return now;
        }

        @Override
        public KafkaPrincipal principal(SSLSession session, InetAddress peer, String listener) {
            CertificatePrincipals known = names;
            if (known == null) names = known = new CertificatePrincipals(settings);
            return known.principal(session, peer, listener);
        }
    }
}
