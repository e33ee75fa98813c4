package io.chronik.tls;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;

/// TLS handshakes in memory.
final class Handshakes {
    private Handshakes() {}

    /// Passes messages between the handlers until neither has more, and frees their buffers and engines.
    ///
    /// @throws io.netty.handler.codec.DecoderException if one rejects the other
    static void run(SslHandler connecting, SslHandler accepting) {
        EmbeddedChannel client = new EmbeddedChannel(connecting);
        EmbeddedChannel server = new EmbeddedChannel(accepting);
        try {
            while (!client.outboundMessages().isEmpty()) {
                server.writeInbound(client.<Object>readOutbound());
                while (!server.outboundMessages().isEmpty()) client.writeInbound(server.<Object>readOutbound());
            }

        } finally {
            release(client);
            release(server);
        }
    }

    private static void release(EmbeddedChannel channel) {
        var _ = channel.close();
        channel.releaseOutbound();
    }
}
