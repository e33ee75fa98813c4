package io.chronik.net.listener;

import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingHandler;
import io.chronik.net.NetworkMeter;
import io.chronik.net.NetworkSettings;
import io.chronik.net.RawClient;
import io.chronik.net.RequestHandler;
import io.chronik.net.TestPorts;
import io.chronik.net.transport.BindFailure;
import io.chronik.net.transport.EventLoops;
import io.chronik.partitions.api.ApiVersionsHandler;
import io.chronik.partitions.api.Apis;
import io.chronik.partitions.api.RequestInterceptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/// A listener on a free port of the loopback, with the handler of a test.
public final class TestServer implements AutoCloseable {
    static RequestHandler versions() {
        return new Apis.Builder(RequestInterceptor.OPEN).build(new ApiVersionsHandler.Identity("cluster", 1, () -> 0));
    }

    /// Refuses everything with the request's own error response.
    static final RequestHandler REFUSE = request -> {
        throw new org.apache.kafka.common.errors.InvalidRequestException("refused by the test");
    };

    /// `handler`, with the pipelining of the internal listener.
    public static RequestHandler pipelined(RequestHandler handler) {
        return new DelegatingHandler(handler) {
            @Override
            public void handle(ClientRequest request) {
                requests.handle(request);
            }

            @Override
            public boolean isPipelined() {
                return true;
            }
        };
    }

    final EventLoops loops;
    final SocketServer network;
    final KafkaListener listener;

    public TestServer(NetworkSettings settings, RequestHandler handler) throws BindFailure {
        this(EventLoops.start(2), settings, handler);
    }

    public TestServer(EventLoops loops, NetworkSettings settings, RequestHandler handler) throws BindFailure {
        this(loops, settings, ListenerSecurity.NONE, handler);
    }

    public TestServer(EventLoops loops, NetworkSettings settings, ListenerSecurity security, RequestHandler handler)
            throws BindFailure {
        this("PLAINTEXT", loops, settings, security, handler);
    }

    /// `name` is the listener's, which its lines in the log have.
    public TestServer(
            String name, EventLoops loops, NetworkSettings settings, ListenerSecurity security, RequestHandler handler)
            throws BindFailure {
        this.loops = loops;
        network = new SocketServer(loops, settings, NetworkMeter.NONE);
        listener = network.listen(
                name, new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve()), security, handler);
    }

    public RawClient client() throws IOException {
        return new RawClient(listener.address());
    }

    @Override
    public void close() {
        network.close(100);
        loops.close();
    }
}
