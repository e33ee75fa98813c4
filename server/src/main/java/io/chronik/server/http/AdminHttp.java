package io.chronik.server.http;

import io.chronik.server.net.BindFailure;
import io.chronik.server.net.Encryption;
import io.chronik.server.net.NetListener;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's HTTP side: pages to read, for probes and Prometheus, and a [Site]. Pages may block.
///
/// Guarded pages answer only who asks for a loopback name, an address, or the configured host, so that a web page whose
/// name was pointed here (DNS rebinding) reads nothing of them. Tells no internals when something fails.
public final class AdminHttp implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdminHttp.class);

    /// What a path shows.
    @FunctionalInterface
    public interface Page {
        Content content() throws IOException;

        /// Text that is 200 when `ok`, 503 otherwise.
        static Page check(java.util.function.Supplier<Health> health) {
            return () -> {
                Health now = health.get();
                return Content.text(now.ok() ? 200 : 503, now.reason() + "\n");
            };
        }
    }

    /// `reason` in a few words: "ok", "recovering 3 of 12 partitions".
    public record Health(boolean ok, String reason) {}

    /// Writes a body.
    @FunctionalInterface
    public interface Body {
        void writeTo(OutputStream out) throws IOException;

        /// Frees what the body holds. Called when the response has ended, also if the body was never written.
        default void release() {}
    }

    /// `large`: worth compressing for who asks for that. `headers` beside those that every answer has.
    public record Content(int status, String type, boolean large, Map<String, String> headers, Body body) {
        public static Content text(int status, String text) {
            return small(status, "text/plain; charset=utf-8", text);
        }

        public static Content json(String text) {
            return small(200, "application/json", text);
        }

        public static Content large(String type, Body body) {
            return new Content(200, type, true, Map.of(), body);
        }

        Content with(String header, String value) {
            return new Content(status, type, large, Map.of(header, value), body);
        }

        private static Content small(int status, String type, String text) {
            return new Content(status, type, false, Map.of(), out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private final HttpPort port;
    private final HostCheck hosts;
    private final Routes routes;
    private volatile PageRights rights = PageRights.EVERYBODY;
    private volatile Site site = Site.NONE;

    private AdminHttp(
            InetSocketAddress address, Encryption encryption, NetListener metrics, HostCheck hosts, Routes routes)
            throws BindFailure {
        this.hosts = hosts;
        this.routes = routes;
        this.port = HttpPort.open(address, HttpPort.Limits.DEFAULTS, encryption, metrics, this::content);
    }

    /// Binds and serves at once. `routes` by path; `/` lists them. `extraHosts` are names that clients of guarded pages
    /// may use, beside the loopback's and that of `address`. Port 0 takes a free one.
    public static AdminHttp start(
            InetSocketAddress address,
            Encryption encryption,
            NetListener metrics,
            List<String> extraHosts,
            Map<String, Route> routes)
            throws BindFailure {
        List<String> hosts = new ArrayList<>(extraHosts);
        hosts.add(address.getHostString());
        return new AdminHttp(address, encryption, metrics, new HostCheck(hosts), new Routes(routes));
    }

    /// From now on, pages that are for who has the right are shown to nobody else.
    public void restrict(PageRights now) {
        rights = now;
    }

    /// From now on it is asked first.
    public void show(Site now) {
        site = now;
    }

    public InetSocketAddress address() {
        return port.address();
    }

    private Content content(Request request) {
        boolean isSafeHost = hosts.allows(request.headers().get("Host"));
        return site.answer(request, isSafeHost).orElseGet(() -> own(request, isSafeHost));
    }

    private Content own(Request request, boolean isSafeHost) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD"))
            return Content.text(405, "only GET and HEAD\n").with("Allow", "GET, HEAD");
        String path = request.target().getPath();
        if ("/".equals(path)) return Content.text(200, "Chronik\n\n" + String.join("\n", routes.paths()) + "\n");
        Route route = path == null ? null : routes.find(path);
        if (route == null) return Content.text(404, "not found; there are " + String.join(", ", routes.paths()) + "\n");
        if (route.guarded() && !isSafeHost)
            return Content.text(403, "this page is not served under this host name; ask for an address or localhost\n");
        try {
            if (!route.restricted()) return route.page().content();
            return switch (rights.of(path, Visitor.of(request))) {
                case SHOWN -> route.page().content();
                case LOGIN ->
                    Content.text(401, "this page is for users who may describe the cluster\n")
                            .with("Www-authenticate", "Basic realm=\"Chronik\", charset=\"UTF-8\"");
                case REFUSED -> Content.text(403, "this user may not describe the cluster\n");
                case NOT_PRIVATE -> Content.text(403, "passwords are taken over https only, or from this machine\n");
            };
        } catch (IOException | RuntimeException e) {
            LOG.atError().addKeyValue("path", path).setCause(e).log("HTTP page failed");
            return Content.text(500, "internal error; see the log\n");
        }
    }

    /// Stops at once; requests under way are cut.
    @Override
    public void close() {
        port.close();
    }
}
