package io.chronik.tls;

import io.chronik.host.config.NodeSettings;
import io.chronik.net.tls.Encryption;
import io.netty.handler.ssl.SslContext;
import java.net.InetAddress;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/// The TLS of a client listener with the protocol SSL or SASL_SSL. New keys apply to new connections; open
/// connections are not affected.
public final class ListenerTls implements Encryption, WatchedKeys.KeyConsumer {
    private final TlsOptions options;
    private final @Nullable CertificatePrincipals names;
    private volatile @Nullable SslContext context;

    /// `settings` are all of the node's.
    public ListenerTls(NodeSettings settings, String listener, SecurityProtocol protocol) {
        this.options = TlsOptions.of(settings, listener, protocol);
        // With SASL_SSL, the principal comes from SASL.
        this.names = protocol == SecurityProtocol.SSL ? new CertificatePrincipals(settings.ofListener(listener)) : null;
    }

    @Override
    public void use(KeyMaterial keys) throws InvalidKeysException {
        context = options.server(keys);
    }

    @Override
    public Mode mode() {
        return Mode.REQUIRED;
    }

    @Override
    public SslContext context() {
        SslContext now = context;
        if (now == null) throw new IllegalStateException("this listener has no certificate yet");
        return now;
    }

    @Override
    public KafkaPrincipal principal(SSLSession session, InetAddress peer, String listener) {
        return names == null ? KafkaPrincipal.ANONYMOUS : names.principal(session, peer, listener);
    }
}
