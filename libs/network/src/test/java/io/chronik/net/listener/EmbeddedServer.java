package io.chronik.net.listener;

import io.chronik.net.ConnectionAuthenticator;
import io.chronik.net.NetworkMeter;
import io.chronik.net.NetworkSettings;
import io.chronik.net.RequestHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// Connections without sockets, which share the limits of one process.
final class EmbeddedServer {
    private final NetworkSettings settings = NetworkSettings.defaults();
    private final NetworkResources shared =
            new NetworkResources(settings, NetworkMeter.NONE, Runnable::run, () -> false);

    /// A new connection, whose requests go to `handler`.
    EmbeddedChannel connect(RequestHandler handler) {
        EmbeddedChannel channel = new EmbeddedChannel();
        ConnectedClient client = new ConnectedClient(
                1, "PLAINTEXT", SecurityProtocol.PLAINTEXT, InetAddress.getLoopbackAddress(), channel);
        EventLoopConnections loop = new EventLoopConnections(channel.eventLoop(), settings);
        channel.pipeline()
                .addLast(new KafkaConnection(
                        client, channel, ConnectionAuthenticator.NONE, handler, shared, loop, false));
        return channel;
    }

    long requestMemoryBytes() {
        return shared.budget().usedBytes();
    }
}
