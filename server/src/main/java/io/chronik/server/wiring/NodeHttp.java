package io.chronik.server.wiring;

import io.chronik.server.config.HostPort;
import io.chronik.server.config.HttpConfig;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.http.HttpServer;
import io.chronik.server.http.Router;
import io.chronik.server.net.NetworkMeter;
import io.chronik.server.net.transport.BindFailure;
import io.chronik.server.startup.Readiness;
import io.chronik.server.tls.HttpTls;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The node's HTTP listener, and the router that all features share. The router exists even if HTTP is off.
public final class NodeHttp implements AutoCloseable {
    private final NodeConfig config;
    private final Router router;
    private volatile @Nullable HttpServer server;

    NodeHttp(NodeConfig config, Readiness readiness) {
        this.config = config;
        this.router = new Router(config.nodeId(), readiness::obstacle);
    }

    Router router() {
        return router;
    }

    /// Does nothing if HTTP is off.
    void open(NodeRoutes routes, HttpTls tls, NetworkMeter meter) throws BindFailure {
        HostPort bind = config.listeners().http();
        if (bind == null) return;
        InetSocketAddress address = ListenerAddresses.toBind(bind, bind.port());
        boolean reachable = address.isUnresolved() || !address.getAddress().isLoopbackAddress();
        router.add(routes.routes(reachable));
        server = HttpServer.start(address, tls, meter, HttpConfig.of(config.settings()), router);
    }

    /// The configured host with the port that was bound; empty if HTTP is off.
    public Optional<HostPort> address() {
        HttpServer open = server;
        if (open == null) return Optional.empty();
        return config.listeners()
                .httpAddress()
                .map(address -> new HostPort(address.host(), open.address().getPort()));
    }

    @Override
    public void close() {
        HttpServer open = server;
        if (open != null) open.close();
    }
}
