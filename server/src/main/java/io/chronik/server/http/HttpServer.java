package io.chronik.server.http;

import io.chronik.admin.Json;
import io.chronik.server.config.HttpConfig;
import io.chronik.server.net.NetworkMeter;
import io.chronik.server.net.tls.Encryption;
import io.chronik.server.net.transport.BindFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's HTTP side: pages to read, for probes and Prometheus, and a [Site]. Pages may block.
///
/// Guarded pages answer only who asks for a loopback name, an address, or the configured host, so that a web page whose
/// name was pointed here (DNS rebinding) reads nothing of them. Tells no internals when something fails.
public final class HttpServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);

    /// The methods of a page that can only be read.
    public static final String READ_METHODS = "GET, HEAD, OPTIONS";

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

        /// JSON for a `path` of the API, otherwise text.
        public static Content error(String path, int status, String reason) {
            return path.contains("/v1/")
                    ? small(status, "application/json", Json.line(Map.of("error", reason)) + "\n")
                    : text(status, reason + "\n");
        }

        /// The response to OPTIONS, or to a method that is not among those `allowed`.
        public static Content allowing(Request request, String allowed) {
            return (request.method().equals("OPTIONS")
                            ? text(204, "")
                            : error(request.path(), 405, "this path takes " + allowed))
                    .with("Allow", allowed);
        }

        public Content with(String header, String value) {
            Map<String, String> all = new TreeMap<>(headers);
            all.put(header, value);
            return new Content(status, type, large, all, body);
        }

        private static Content small(int status, String type, String text) {
            return new Content(status, type, false, Map.of(), out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private final HttpPort port;
    private final HostCheck hosts;
    private final TrustedProxies proxies;
    private final String pathPrefix;
    private final RouteTable routes;
    private volatile MonitoringAuthorizer rights = MonitoringAuthorizer.EVERYBODY;
    private volatile Site site = Site.NONE;

    private HttpServer(
            InetSocketAddress address, Encryption encryption, NetworkMeter metrics, HttpConfig config, RouteTable routes)
            throws BindFailure {
        List<String> names = new ArrayList<>(config.hosts());
        names.add(address.getHostString());
        this.hosts = new HostCheck(names);
        this.proxies = new TrustedProxies(config.trustedProxies());
        this.pathPrefix = config.pathPrefix();
        this.routes = routes;
        this.port = HttpPort.open(address, HttpPort.Limits.DEFAULTS, encryption, metrics, this::content);
    }

    /// Binds and serves at once. `routes` by path; `/` lists them. Port 0 takes a free one.
    public static HttpServer start(
            InetSocketAddress address,
            Encryption encryption,
            NetworkMeter metrics,
            HttpConfig config,
            Map<String, Route> routes)
            throws BindFailure {
        return new HttpServer(address, encryption, metrics, config, new RouteTable(routes));
    }

    /// From now on, pages that are for who has the right are shown to nobody else.
    public void restrict(MonitoringAuthorizer now) {
        rights = now;
    }

    /// From now on it is asked first.
    public void show(Site now) {
        site = now;
    }

    public InetSocketAddress address() {
        return port.address();
    }

    private Content content(Request received) {
        if (received.path().equals("*")) return Content.allowing(received, RequestHead.METHODS);
        Request request;
        try {
            request = new Request(
                    received.method(),
                    withoutPrefix(received.path()),
                    received.query(),
                    received.headers(),
                    received.body(),
                    proxies.client(received.client(), received.headers()));
        } catch (RejectedRequest rejection) {
            return rejection.content(received.path());
        }
        // A trusted proxy decides for itself under which names it serves.
        boolean isSafeHost =
                request.client().isForwarded() || hosts.allows(request.client().host());
        Content content = site.answer(request, isSafeHost).orElseGet(() -> own(request, isSafeHost));
        if (request.path().equals("/")) content = content.with("Vary", "Accept");
        return request.isRead() && content.status() == 200 ? conditional(request, content) : content;
    }

    /// A proxy that removes `/kafka` and adds `/` makes `//v1` of `/kafka/v1`.
    private String withoutPrefix(String path) {
        boolean hasPrefix = (path + "/").startsWith(pathPrefix + "/");
        return ("/" + path.substring(hasPrefix ? pathPrefix.length() : 0)).replaceFirst("^/+", "/");
    }

    /// RFC 9110, section 13.2.2.
    private static Content conditional(Request request, Content content) {
        if (!request.failsIfMatch() && !request.failsIfNoneMatch()) return content;
        content.body().release();
        return request.failsIfMatch()
                ? Content.error(request.path(), 412, "If-Match fails: this resource has no entity tag")
                : new Content(304, content.type(), content.large(), content.headers(), _ -> {});
    }

    private Content own(Request request, boolean isSafeHost) {
        String path = request.path();
        Route route = routes.find(path);
        if (route == null && !path.equals("/"))
            return Content.error(
                    path,
                    404,
                    "not found; there are " + String.join(", ", routes.paths())
                            + ". Behind a proxy that passes a path prefix on, set " + HttpConfig.PATH_PREFIX);
        if (!request.isRead()) return Content.allowing(request, READ_METHODS);
        if (route == null) return Content.text(200, "Chronik\n\n" + String.join("\n", routes.paths()) + "\n");
        if (route.guarded() && !isSafeHost) return Content.text(403, HostCheck.REJECTION + "\n");
        try {
            if (!route.restricted()) return route.page().content();
            return switch (rights.of(path, HttpCredentials.of(request))) {
                case SHOWN -> route.page().content();
                case LOGIN ->
                    Content.text(401, "this page is for users who may describe the cluster\n")
                            .with("Www-authenticate", "Basic realm=\"Chronik\", charset=\"UTF-8\"");
                case REFUSED -> Content.text(403, "this user may not describe the cluster\n");
                case NOT_PRIVATE -> Content.text(403, HttpCredentials.NOT_PRIVATE + "\n");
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
