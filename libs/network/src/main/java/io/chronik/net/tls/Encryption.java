package io.chronik.net.tls;

import io.netty.handler.ssl.SslContext;
import java.net.InetAddress;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The TLS policy of a listener. It is consulted for each new connection, so it can change while the listener is
/// open. Called on event loops, so it must not block.
public interface Encryption {
    /// Whether connections use TLS.
    enum Mode {
        /// Plaintext only.
        NEVER,
        /// TLS or plaintext: the first byte distinguishes a TLS ClientHello from a Kafka frame.
        ACCEPTED,
        /// TLS only.
        REQUIRED
    }

    /// No TLS.
    Encryption NONE = new Encryption() {
        @Override
        public Mode mode() {
            return Mode.NEVER;
        }

        @Override
        public SslContext context() {
            throw new IllegalStateException("TLS is not configured");
        }

        @Override
        public KafkaPrincipal principal(SSLSession session, InetAddress peer, String listener) {
            return KafkaPrincipal.ANONYMOUS;
        }
    };

    Mode mode();

    /// The server context for a new connection. Available only while [#mode] is not `NEVER`.
    SslContext context();

    /// The principal of the client's certificate. An exception rejects the connection, and its message is logged.
    KafkaPrincipal principal(SSLSession session, InetAddress peer, String listener);
}
