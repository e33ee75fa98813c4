package io.chronik.server.net.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The way of one connection into TLS: it ends with a known client, or with one line in the log and a closed socket.
public final class TlsHandshake extends ChannelInboundHandlerAdapter {
    /// Whose connection it is.
    public interface Owner {
        /// Before anything passes through TLS. Returns how long the handshake may take.
        long onBegin();

        void onAuthenticated(KafkaPrincipal principal);

        /// Whether it has been closed for a reason that was told.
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

    long maxMs() {
        return shared.maxMs();
    }

    /// In the place of the handler of `first`, which has the client's hello.
    void begin(ChannelHandlerContext first) {
        // Whatever becomes of it, this handler is removed at its end.
        first.pipeline().addAfter(first.name(), "handshake", this);
        SslHandler tls;
        try {
            tls = shared.encryption().context().newHandler(first.alloc());
        } catch (IllegalStateException notReady) {
            refuse(first, String.valueOf(notReady.getMessage()));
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
            refuse(context, HandshakeFailure.reason(completion.cause()));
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
            refuse(context, String.valueOf(e.getMessage()));
        }
    }

    /// What follows a failed handshake has been told already.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        refuse(context, HandshakeFailure.reason(cause));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        if (over) io.netty.util.ReferenceCountUtil.release(bytes);
        else context.fireChannelRead(bytes);
    }

    /// Once; later calls only close.
    void refuse(ChannelHandlerContext context, String reason) {
        if (!over && !owner.isEvicted()) shared.refusals().add(peer, reason);
        over = true;
        var _ = context.close();
    }
}
