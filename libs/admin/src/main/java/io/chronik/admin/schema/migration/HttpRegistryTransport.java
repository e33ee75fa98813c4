package io.chronik.admin.schema.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.schema.RegistryTransport;
import io.chronik.protocol.Failure;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/// Reads another registry over HTTP or HTTPS. Redirects are not followed, so credentials go to the given host only.
public final class HttpRegistryTransport implements RegistryTransport, AutoCloseable {
    private static final String CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";
    private static final long MAX_RESPONSE_BYTES = 64 << 20;
    private static final Set<Integer> RETRIABLE = Set.of(408, 429, 500, 502, 503, 504);
    private static final int MAX_ATTEMPTS = 5;
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(200);

    private final String base;
    private final Optional<String> authorization;
    private final Duration timeout;
    private final HttpClient client;

    /// @param authorization the value of the `Authorization` header
    /// @param trust the context for a private CA; empty for the system's CAs
    public HttpRegistryTransport(
            String url, Optional<String> authorization, Optional<SSLContext> trust, Duration timeout) {
        this.base = checked(url);
        this.authorization = authorization;
        this.timeout = timeout;
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        trust.ifPresent(builder::sslContext);
        this.client = builder.build();
    }

    /// The messages do not repeat the URL, which may hold a password.
    private static String checked(String url) {
        if (url.matches("[^/]*//[^/]*@.*"))
            throw new Failure("the URL must not contain credentials, which other users can see in `ps`; use --user");
        try {
            URI uri = new URI(url);
            if (uri.getHost() != null && uri.getPort() <= 0xffff && uri.getQuery() == null && uri.getFragment() == null)
                return url.replaceFirst("/+$", "");
        } catch (URISyntaxException e) {
            // Reported below.
        }
        throw new Failure("invalid URL; expected one such as https://registry.example.com:8081");
    }

    /// Retries a GET while the registry is busy or limits the request rate.
    @Override
    public RegistryResponse send(RegistryRequest request) {
        for (int attempt = 1; ; attempt++) {
            HttpResponse<String> response = exchange(request);
            int status = response.statusCode();
            if (status / 100 == 3)
                throw new Failure("the server redirects to "
                        + response.headers().firstValue("Location").orElse("another URL")
                        + "; pass the registry's final URL");
            if (attempt == MAX_ATTEMPTS
                    || !RETRIABLE.contains(status)
                    || !request.method().equals("GET")) return new RegistryResponse(status, response.body());
            LockSupport.parkNanos(FIRST_BACKOFF.toNanos() << (attempt - 1));
        }
    }

    private HttpResponse<String> exchange(RegistryRequest request) {
        HttpRequest.Builder http = HttpRequest.newBuilder(uri(request))
                .header("Accept", CONTENT_TYPE + ", application/json")
                .header("Content-Type", CONTENT_TYPE)
                .method(request.method(), HttpRequest.BodyPublishers.ofString(request.body()));
        authorization.ifPresent(value -> http.header("Authorization", value));
        var body = HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(UTF_8), MAX_RESPONSE_BYTES);
        try {
            // A request's own timeout would not cover the body.
            return client.sendAsync(http.build(), body).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new Failure("no response within " + timeout.toSeconds() + " s");
        } catch (ExecutionException e) {
            throw new Failure(reason(e.getCause() == null ? e : e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure("interrupted", e);
        }
    }

    private URI uri(RegistryRequest request) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        request.query().forEach((name, values) -> values.forEach(value -> query.add(name + "=" + encoded(value))));
        return URI.create(base + "/"
                + request.path().stream().map(HttpRegistryTransport::encoded).collect(Collectors.joining("/")) + query);
    }

    private static String encoded(String text) {
        if (text.matches("\\.\\.?")) return text.replace(".", "%2E");
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    private static String reason(Throwable error) {
        String detail = String.valueOf(error.getMessage());
        if (error instanceof ConnectException) return "cannot connect; check the host name and the port";
        if (detail.contains("certification path"))
            return "the server's certificate is not signed by a trusted CA; pass the CA's certificate with --ca-file";
        return (error instanceof SSLException ? "TLS handshake failed: " : "the request failed: ") + detail;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
