package io.chronik.tls;

import io.chronik.host.config.NodeSettings;
import io.chronik.net.tls.Encryption;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.net.InetAddress;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/// The TLS of the HTTP port. New keys apply to new connections.
public final class HttpTls implements Encryption, WatchedKeys.KeyConsumer {
    /// The listener's name in settings: `listener.name.http.ssl.client.auth`.
    public static final String LISTENER = "HTTP";

    private final TlsOptions options;
    private final Supplier<Mode> mode;
    private volatile @Nullable SslContext context;

    private HttpTls(TlsOptions options, Supplier<Mode> mode) {
        this.options = options;
        this.mode = mode;
    }

    /// TLS for a listener whose address starts with `https://`. `settings` are all of the node's settings.
    public static HttpTls always(NodeSettings settings) {
        return new HttpTls(TlsOptions.of(settings, LISTENER, SecurityProtocol.SSL), () -> Mode.REQUIRED);
    }

    /// Follows the cluster's settings. By default, clients are not asked for a certificate, because they use
    /// passwords.
    public static HttpTls following(ClusterTls cluster, NodeSettings settings) {
        return new HttpTls(TlsOptions.ofCluster(settings, LISTENER, ClientAuth.NONE), cluster::modeOfClients);
    }

    @Override
    public void use(KeyMaterial keys) throws InvalidKeysException {
        context = options.server(keys);
    }

    @Override
    public Mode mode() {
        return mode.get();
    }

    @Override
    public SslContext context() {
        SslContext now = context;
        if (now == null) throw new IllegalStateException("this node has no certificate yet");
        return now;
    }

    /// A client certificate only admits the connection. The principal comes from a user name and password.
    @Override
    public KafkaPrincipal principal(SSLSession session, InetAddress peer, String listener) {
        return KafkaPrincipal.ANONYMOUS;
    }
}
