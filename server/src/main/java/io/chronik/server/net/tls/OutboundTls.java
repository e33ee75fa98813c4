package io.chronik.server.net.tls;

import io.chronik.server.net.tls.Encryption.Mode;
import io.netty.handler.ssl.SslContext;
import javax.net.ssl.SSLSession;

/// Whether and how the connections that this node opens are encrypted. Asked anew for each, on event loops.
public interface OutboundTls {
    /// None is.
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

    /// `ACCEPTED`: what the other side takes is not known, so where one way fails the next attempt goes the other.
    Mode mode();

    /// Which way is tried first while both may be.
    boolean isPreferred();

    SslContext clientContext();

    /// An exception ends the connection; its message is for the log.
    void checkPeer(SSLSession session);
}
