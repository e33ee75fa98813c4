package io.chronik.net.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The TLS handshake of one inbound connection. It ends either with the client's principal, or with one log line
/// and a closed socket.
public final class TlsHandshake extends ChannelInboundHandlerAdapter {
    /// The connection that the handshake belongs to.
    public interface Owner {
        /// Called before any bytes pass through TLS. Returns the handshake's timeout in milliseconds.
        long onBegin();

        void onAuthenticated(KafkaPrincipal principal);

        /// Whether the connection was evicted, which has been logged already.
        boolean isEvicted();
    }

    private final TlsHandshakeContext shared;
    private final String listener;
    private final InetAddress peer;
    private final Owner owner;
    private boolean over;

    public TlsHandshake(TlsHandshakeContext shared, String listener, InetAddress peer, Owner owner) {
        this.shared = shared;
        this.listener = listener;
        this.peer = peer;
        this.owner = owner;
    }

    /// When the validity of the peer's certificate starts, in milliseconds since the epoch; 0 without one.
    public static long notBeforeMs(SSLSession session) {
        try {
            return ((X509Certificate) session.getPeerCertificates()[0])
                    .getNotBefore()
                    .toInstant()
                    .toEpochMilli();
        } catch (SSLPeerUnverifiedException anonymous) {
            return 0;
        }
    }

    long maxMs() {
        return shared.maxMs();
    }

    /// Replaces the handler of `first`, which holds the ClientHello, with a TLS handler.
    void begin(ChannelHandlerContext first) {
        // This handler is removed when the handshake ends, whatever the outcome.
        first.pipeline().addAfter(first.name(), "handshake", this);
        SslHandler tls;
        try {
            tls = shared.encryption().context().newHandler(first.alloc());
        } catch (IllegalStateException notReady) {
            reject(first, String.valueOf(notReady.getMessage()));
            return;
        }
        tls.setHandshakeTimeoutMillis(owner.onBegin());
        first.pipeline().replace(first.handler(), "tls", tls);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof SslHandshakeCompletionEvent completion)) {
            context.fireUserEventTriggered(event);
            return;
        }
        if (!completion.isSuccess()) {
            reject(context, HandshakeFailure.reason(completion.cause()));
            return;
        }
        try {
            SslHandler tls = context.pipeline().get(SslHandler.class);
            KafkaPrincipal principal =
                    shared.encryption().principal(tls.engine().getSession(), peer, listener);
            over = true;
            owner.onAuthenticated(principal);
            context.pipeline().remove(this);
        } catch (RuntimeException e) {
            reject(context, String.valueOf(e.getMessage()));
        }
    }

    /// Exceptions that follow a failed handshake are not logged again.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        reject(context, HandshakeFailure.reason(cause));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        if (over) io.netty.util.ReferenceCountUtil.release(bytes);
        else context.fireChannelRead(bytes);
    }

    /// Logs and counts only the first call. Later calls just close the connection.
    void reject(ChannelHandlerContext context, String reason) {
        if (!over && !owner.isEvicted()) shared.refusals().add(peer, reason);
        over = true;
        var _ = context.close();
    }
}
