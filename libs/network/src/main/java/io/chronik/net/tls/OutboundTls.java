package io.chronik.net.tls;

import io.chronik.net.tls.Encryption.Mode;
import io.netty.handler.ssl.SslContext;
import javax.net.ssl.SSLSession;

/// The TLS policy for connections that this node opens. It is consulted for each new connection, on event loops.
public interface OutboundTls {
    /// No TLS.
    OutboundTls NONE = new OutboundTls() {
        @Override
        public Mode mode() {
            return Mode.NEVER;
        }

        @Override
        public boolean isPreferred() {
            return false;
        }

        @Override
        public SslContext clientContext() {
            throw new IllegalStateException("TLS is not configured");
        }

        @Override
        public void checkPeer(SSLSession session) {}
    };

    /// `ACCEPTED` means that the peer's policy is unknown, so attempts alternate between TLS and plaintext until
    /// one works.
    Mode mode();

    /// Whether TLS is tried first in the mode `ACCEPTED`.
    boolean isPreferred();

    SslContext clientContext();

    /// Verifies the peer. An exception closes the connection, and its message is logged.
    void checkPeer(SSLSession session);
}
