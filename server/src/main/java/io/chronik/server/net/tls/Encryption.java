package io.chronik.server.net.tls;

import io.netty.handler.ssl.SslContext;
import java.net.InetAddress;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Whether and how the connections of a listener are encrypted. Asked anew for each connection, so that it may change
/// while the listener is open. Called on event loops: never blocks.
public interface Encryption {
    /// What a connection may speak.
    enum Mode {
        /// Plain bytes only.
        NEVER,
        /// What it begins with: its first byte tells a TLS hello from a frame.
        ACCEPTED,
        /// TLS only.
        REQUIRED
    }

    /// Nothing is.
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

    /// The server's side for a connection that begins now; only while [#mode] is not `NEVER`.
    SslContext context();

    /// Whose certificate the client has shown. An exception refuses the connection; its message is for the log.
    KafkaPrincipal principal(SSLSession session, InetAddress peer, String listener);
}
