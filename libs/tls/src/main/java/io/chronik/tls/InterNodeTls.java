package io.chronik.tls;

import static java.util.Objects.requireNonNull;

import io.chronik.base.Lazy;
import io.chronik.host.config.NodeSettings;
import io.chronik.net.tls.Encryption;
import io.chronik.net.tls.HandshakeFailure;
import io.chronik.net.tls.OutboundTls;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Mutual TLS between nodes, for incoming and outgoing connections. If this node's certificate has a [NodeUri],
/// peers must have one of the same cluster. Otherwise, every certificate from a trusted CA is accepted as a node's.
public final class InterNodeTls implements Encryption, OutboundTls {
    private static final Logger LOG = LoggerFactory.getLogger(InterNodeTls.class);

    /// @param in null in a process that has only Kafka clients, as is `out`
    private record State(
            Mode mode,
            boolean preferred,
            @Nullable SslContext in,
            @Nullable SslContext out,
            Lazy<SslContext> checking,
            Optional<NodeUri> self,
            KeyMaterial keys) {}

    private final TlsOptions options;
    private volatile @Nullable State state;

    /// TLS with the default versions and cipher suites.
    public InterNodeTls() {
        this.options = new TlsOptions("internal", ClientAuth.REQUIRE, false, List.of(), List.of(), "");
    }

    /// TLS with the versions and cipher suites that `settings`, all of the node's, have for the internal `listener`.
    public InterNodeTls(NodeSettings settings, String listener) {
        this.options = TlsOptions.ofNodes(settings, listener);
    }

    /// Applies to new connections. `preferred`: if both TLS and plaintext are allowed, try TLS first.
    public void use(KeyMaterial keys, Mode mode, boolean preferred) throws InvalidKeysException {
        if (keys.authorities().isEmpty())
            throw new InvalidKeysException(
                    "TLS between nodes needs the CA that signs their certificates; set ssl.truststore.location");
        ownCertificateProblem(keys)
                .ifPresent(reason -> LOG.atWarn()
                        .addKeyValue("listener", options.listener())
                        .addKeyValue("reason", reason)
                        .log("nodes with this truststore reject this node's certificate; between nodes it must be from"
                                + " a trusted CA and valid for both serverAuth and clientAuth"));
        state = new State(
                mode,
                preferred,
                options.server(keys),
                options.client(keys),
                checking(keys),
                NodeUri.of(keys.certificate()),
                keys);
    }

    /// Call it for a child process, which needs only [#checkingEngine], and whose node has validated `keys`. The other
    /// contexts would cost it about a second of CPU time.
    public void useForKafkaClients(KeyMaterial keys) {
        state = new State(Mode.REQUIRED, true, null, null, checking(keys), NodeUri.of(keys.certificate()), keys);
    }

    /// Why a node that trusts the same CAs would not accept a connection from this one. A certificate that is only for
    /// servers is a common cause.
    static Optional<String> ownCertificateProblem(KeyMaterial keys) throws InvalidKeysException {
        var trust = (X509TrustManager) JdkTls.trusting(keys.authorities()).getTrustManagers()[0];
        try {
            trust.checkClientTrusted(
                    keys.chain().toArray(X509Certificate[]::new), keys.key().getAlgorithm());
            return Optional.empty();
        } catch (CertificateException rejected) {
            return Optional.of(HandshakeFailure.reason(rejected));
        }
    }

    @Override
    public Mode mode() {
        State now = state;
        return now == null ? Mode.NEVER : now.mode;
    }

    @Override
    public boolean isPreferred() {
        return known().preferred;
    }

    @Override
    public SslContext context() {
        return requireNonNull(known().in);
    }

    @Override
    public SslContext clientContext() {
        return requireNonNull(known().out);
    }

    /// A JDK engine for a Kafka client. Its handshake fails unless the server is a node of this cluster.
    public SSLEngine checkingEngine() {
        return known().checking.get().newEngine(ByteBufAllocator.DEFAULT);
    }

    private Lazy<SslContext> checking(KeyMaterial keys) {
        return new Lazy<>(() -> {
            try {
                return options.jdkClient(keys, NodeTrustManager.of(keys, peer -> check(NodeUri.of(peer))));
            } catch (InvalidKeysException e) {
                throw new IllegalStateException("the JDK rejects the keys that are in use between nodes", e);
            }
        });
    }

    /// The keys in use, for a child process that connects as this node does.
    public KeyMaterial keys() {
        return known().keys;
    }

    private State known() {
        State now = state;
        if (now == null) throw new IllegalStateException("this node has no certificate yet");
        return now;
    }

    @Override
    public KafkaPrincipal principal(SSLSession session, InetAddress peer, String listener) {
        checkPeer(session);
        return KafkaPrincipal.ANONYMOUS;
    }

    @Override
    public void checkPeer(SSLSession session) {
        check(nameOf(session));
    }

    private void check(Optional<NodeUri> peer) {
        Optional<NodeUri> self = known().self;
        if (self.isEmpty()) return;
        if (peer.isEmpty()) throw new IllegalArgumentException("the certificate is not a node certificate");
        if (!peer.get().clusterId().equals(self.get().clusterId()))
            throw new IllegalArgumentException("the certificate belongs to a node of another cluster: " + peer.get());
    }

    private static Optional<NodeUri> nameOf(SSLSession session) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate certificate
                    ? NodeUri.of(certificate)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException nobody) {
            return Optional.empty();
        }
    }
}
