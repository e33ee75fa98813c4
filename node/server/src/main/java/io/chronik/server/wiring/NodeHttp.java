package io.chronik.server.wiring;

import io.chronik.host.config.HostPort;
import io.chronik.host.config.HttpConfig;
import io.chronik.host.config.NodeConfig;
import io.chronik.http.HttpServer;
import io.chronik.http.Mount;
import io.chronik.http.Router;
import io.chronik.net.NetworkMeter;
import io.chronik.net.transport.BindFailure;
import io.chronik.quorum.startup.Readiness;
import io.chronik.tls.HttpTls;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The node's HTTP listeners, and the router that all features share. The router exists even if HTTP is off.
public final class NodeHttp implements AutoCloseable {
    private final NodeConfig config;
    private final Router router;
    private volatile @Nullable HttpServer server;
    private volatile @Nullable HttpServer registryServer;

    NodeHttp(NodeConfig config, Readiness readiness) {
        this.config = config;
        this.router = new Router(config.nodeId(), readiness::obstacle);
        // Not left to the console, so that it holds for the routes of other features if the console fails.
        if (config.settings().text("chronik.console").orElse("").equals("read-only"))
            router.rejectWrites("this console is read-only (chronik.console)");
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

    /// Does nothing unless the schema registry has a port of its own.
    void openRegistry(HttpTls tls, NetworkMeter meter) throws BindFailure {
        HostPort bind = config.listeners().registry();
        Mount mount = router.mounted().orElse(null);
        if (bind == null || mount == null) return;
        InetSocketAddress address = ListenerAddresses.toBind(bind, bind.port());
        registryServer = HttpServer.start(address, tls, meter, HttpConfig.of(config.settings()), mount.ownPort());
    }

    /// Like [#address()], for the schema registry's own port.
    public Optional<HostPort> registryAddress() {
        return bound(registryServer, config.listeners().registry());
    }

    /// The configured host with the port that was bound; empty if HTTP is off.
    public Optional<HostPort> address() {
        return bound(server, config.listeners().http());
    }

    private static Optional<HostPort> bound(@Nullable HttpServer open, @Nullable HostPort configured) {
        if (open == null || configured == null) return Optional.empty();
        return Optional.of(new HostPort(configured.host(), open.address().getPort()));
    }

    @Override
    public void close() {
        Stream.of(registryServer, server).filter(Objects::nonNull).forEach(HttpServer::close);
    }
}
