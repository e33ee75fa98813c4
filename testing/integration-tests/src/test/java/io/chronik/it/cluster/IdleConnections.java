package io.chronik.it.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/// One client connection to each node, on which nothing is sent: only the node or its sentinel can close it.
final class IdleConnections implements AutoCloseable {
    private final List<SocketChannel> connections = new ArrayList<>();

    IdleConnections(ClusterProcess cluster) throws IOException {
        for (int id : cluster.ids()) {
            SocketChannel connection = SocketChannel.open(new InetSocketAddress(
                    cluster.node(id).host(), cluster.node(id).port()));
            var _ = connection.configureBlocking(false);
            connections.add(connection);
        }
    }

    long closedCount() {
        return connections.stream().filter(IdleConnections::isClosed).count();
    }

    private static boolean isClosed(SocketChannel connection) {
        try {
            return connection.read(ByteBuffer.allocate(1)) < 0;
        } catch (IOException reset) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel connection : connections) connection.close();
    }
}
