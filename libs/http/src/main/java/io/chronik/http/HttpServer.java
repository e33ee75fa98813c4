package io.chronik.http;

import io.chronik.host.config.HttpConfig;
import io.chronik.http.auth.HostCheck;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.HttpPort;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.RequestKind;
import io.chronik.http.protocol.Response;
import io.chronik.http.protocol.TrustedProxies;
import io.chronik.net.NetworkMeter;
import io.chronik.net.tls.Encryption;
import io.chronik.net.transport.BindFailure;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/// Serves an [HttpApi], usually the [Router], on a port.
///
/// It handles what depends on how clients reach the port: it finds the real client behind trusted proxies, removes the
/// configured path prefix, and decides whether the requested host name is safe.
public final class HttpServer implements AutoCloseable {
    private final HostCheck hosts;
    private final TrustedProxies proxies;
    private final String pathPrefix;
    private final HttpApi api;
    private final HttpPort port;

    private HttpServer(
            InetSocketAddress address, Encryption encryption, NetworkMeter metrics, HttpConfig config, HttpApi api)
            throws BindFailure {
        List<String> names = new ArrayList<>(config.hosts());
        names.add(address.getHostString());
        this.hosts = new HostCheck(names);
        this.proxies = new TrustedProxies(config.trustedProxies());
        this.pathPrefix = config.pathPrefix();
        this.api = api;
        this.port = HttpPort.open(address, HttpPort.Limits.DEFAULTS, encryption, metrics, new HttpPort.Handler() {
            @Override
            public Response respond(Request request) {
                return HttpServer.this.respond(request);
            }

            @Override
            public Response reject(HttpError error, String target) {
                return HttpServer.this.reject(error, target);
            }

            @Override
            public RequestKind kindOf(String path) {
                return api.kindOf(withoutPrefix(path));
            }
        });
    }

    /// Binds the port and starts to serve. Port 0 picks a free one.
    public static HttpServer start(
            InetSocketAddress address, Encryption encryption, NetworkMeter metrics, HttpConfig config, HttpApi api)
            throws BindFailure {
        return new HttpServer(address, encryption, metrics, config, api);
    }

    public InetSocketAddress address() {
        return port.address();
    }

    private Response respond(Request received) {
        if (received.path().equals("*")) return Response.allowing(received, Request.METHODS);
        Request request;
        try {
            request = new Request(
                    received.method(),
                    withoutPrefix(received.path()),
                    received.query(),
                    received.headers(),
                    received.body(),
                    proxies.client(received.client(), received.headers()),
                    received.waiter());
        } catch (HttpError error) {
            return reject(error, received.path());
        }
        // A trusted proxy decides for itself which host names it serves.
        boolean isSafeHost =
                request.client().isForwarded() || hosts.allows(request.client().host());
        Response response = api.respond(request, isSafeHost);
        if (request.path().equals("/")) response = response.withHeader("Vary", "Accept");
        return request.isRead() && response.status() == 200 ? conditional(request, response) : response;
    }

    private Response reject(HttpError error, String target) {
        return api.reject(error, withoutPrefix(target.split("\\?", 2)[0]));
    }

    /// Removes the prefix, and collapses leading slashes: a proxy that replaces `/kafka` with `/` turns `/kafka/v1`
    /// into `//v1`.
    private String withoutPrefix(String path) {
        boolean hasPrefix = (path + "/").startsWith(pathPrefix + "/");
        return ("/" + path.substring(hasPrefix ? pathPrefix.length() : 0)).replaceFirst("^/+", "/");
    }

    /// Evaluates the preconditions of a read (RFC 9110, section 13.2.2).
    private static Response conditional(Request request, Response response) {
        if (!request.failsIfMatch() && !request.failsIfNoneMatch()) return response;
        response.body().release();
        return request.failsIfMatch()
                ? new HttpError(412, "If-Match failed: this resource has no entity tag").toResponse(request.path())
                : new Response(304, response.type(), response.isCompressible(), response.headers(), _ -> {});
    }

    /// Stops at once and aborts the requests in progress.
    @Override
    public void close() {
        port.close();
    }
}
