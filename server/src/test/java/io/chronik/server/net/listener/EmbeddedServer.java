package io.chronik.server.net.listener;

import io.chronik.server.net.Login;
import io.chronik.server.net.NetListener;
import io.chronik.server.net.NetSettings;
import io.chronik.server.net.RequestHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// Connections without sockets, which share the limits of one process.
final class EmbeddedServer {
    private final NetSettings settings = NetSettings.defaults();
    private final NetShared shared = new NetShared(settings, NetListener.NONE, Runnable::run);

    /// A new connection, whose requests go to `handler`.
    EmbeddedChannel connect(RequestHandler handler) {
        EmbeddedChannel channel = new EmbeddedChannel();
        ConnectedClient client = new ConnectedClient(
                1, "PLAINTEXT", SecurityProtocol.PLAINTEXT, InetAddress.getLoopbackAddress(), channel);
        LoopConnections loop = new LoopConnections(channel.eventLoop(), settings);
        channel.pipeline().addLast(new KafkaConnection(client, channel, Login.NONE, handler, shared, loop, false));
        return channel;
    }

    long requestMemoryBytes() {
        return shared.budget().usedBytes();
    }
}
