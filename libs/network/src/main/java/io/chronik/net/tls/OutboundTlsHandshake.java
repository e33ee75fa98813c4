package io.chronik.net.tls;

import io.chronik.host.logging.RateLimitedLogger;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

/// Runs the TLS handshake of an outbound connection. Later handlers see the connection as active only after the
/// peer's certificate has been verified.
public final class OutboundTlsHandshake extends ChannelInboundHandlerAdapter {
    private final OutboundTls tls;
    private final RateLimitedLogger failures;

    public OutboundTlsHandshake(OutboundTls tls, RateLimitedLogger failures) {
        this.failures = failures;
        this.tls = tls;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        // Passed on when the handshake has succeeded.
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof SslHandshakeCompletionEvent completion)) return;
        if (!completion.isSuccess()) {
            fail(context, completion.cause(), HandshakeFailure.reason(completion.cause()));
            return;
        }
        try {
            tls.checkPeer(context.pipeline().get(SslHandler.class).engine().getSession());
        } catch (RuntimeException untrusted) {
            fail(context, untrusted, String.valueOf(untrusted.getMessage()));
            return;
        }
        context.fireChannelActive();
        context.pipeline().remove(this);
    }

    private void fail(ChannelHandlerContext context, Throwable cause, String reason) {
        failures.line()
                .addKeyValue("peer", context.channel().remoteAddress())
                .addKeyValue("reason", reason)
                .log("TLS handshake with another node failed");
        context.fireExceptionCaught(cause);
        var _ = context.close();
    }
}
