package io.chronik.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.HttpConfig;
import io.chronik.http.protocol.RequestKind;
import io.chronik.http.protocol.Response;
import io.chronik.net.NetworkMeter;
import io.chronik.net.tls.Encryption;
import io.chronik.net.transport.BindFailure;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpServerTest {
    private static final byte[] METRICS = "m 1\n".getBytes(StandardCharsets.US_ASCII);
    private static final HttpConfig CONFIG = new HttpConfig(List.of("chronik.example"), List.of(), "");

    private final Router router = new Router(1, Optional::empty);
    private HttpServer http;

    @BeforeEach
    void start() throws BindFailure {
        router.add(List.of(
                probe("/readyz", AccessLevel.PUBLIC, _ -> Response.text(200, "ok")),
                probe(
                        "/metrics",
                        AccessLevel.MONITORING,
                        _ -> Response.compressible("text/plain", out -> out.write(METRICS))),
                probe("/v1/metadata/digest", AccessLevel.MONITORING, _ -> Response.text(200, "digest")),
                probe("/broken", AccessLevel.MONITORING, _ -> {
                    throw new IllegalStateException("secret");
                })));
        http = HttpServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Encryption.NONE,
                NetworkMeter.NONE,
                CONFIG,
                router);
    }

    private static Route probe(String path, AccessLevel access, Function<Call, Response> handler) {
        return Route.get(path, access, "")
                .allowAnyPrefix()
                .errors(ErrorFormat.TEXT)
                .raw(List.of(), handler);
    }

    @AfterEach
    void stop() {
        http.close();
    }

    private String ask(String request) throws IOException {
        try (Socket socket =
                new Socket(http.address().getAddress(), http.address().getPort())) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String get(String path, String host) throws IOException {
        return ask("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n");
    }

    @Test
    void probesAreServedByExactPathAndListedAtTheRoot() throws Exception {
        assertThat(get("/metrics", "localhost")).startsWith("HTTP/1.1 200").contains("m 1\n");
        assertThat(get("/metrics?name[]=x", "localhost")).startsWith("HTTP/1.1 200");
        assertThat(get("/", "localhost")).contains("/metrics\n/readyz\n/v1/metadata/digest");
        assertThat(get("/v1/metadata/digest", "localhost")).contains("digest");
        assertThat(get("/metrics/x", "localhost")).startsWith("HTTP/1.1 404");
        assertThat(get("/../etc/passwd", "localhost")).startsWith("HTTP/1.1 404");
    }

    @Test
    void monitoringRoutesRejectNamesThatCanBeRebound() throws Exception {
        for (String host : List.of(
                "localhost:8080",
                "localhost.:8080",
                "127.0.0.1",
                "[::1]:8080",
                "[fe80::1%eth0]:8080",
                "::1",
                "2001:db8::7:8080",
                "chronik.EXAMPLE:1",
                "chronik.example.",
                "10.1.2.3")) assertThat(get("/metrics", host)).as(host).startsWith("HTTP/1.1 200");
        for (String host : List.of(
                "evil.example", "localhost.evil.example", "127.0.0.1.evil.example:80", "dead:80", "beef.", ".", ""))
            assertThat(get("/metrics", host)).as(host).startsWith("HTTP/1.1 403");
    }

    @Test
    void publicRoutesAllowAnyHostName() throws Exception {
        for (String host : List.of("chronik-0.chronik.default.svc.cluster.local:8080", "node-1", "node_1.", ""))
            assertThat(get("/readyz", host)).as(host).startsWith("HTTP/1.1 200");
    }

    @Test
    void aProxyMayPutAPrefixBeforeAPath() throws Exception {
        assertThat(get("/chronik/node-1/metrics", "localhost")).contains("m 1\n");
        assertThat(get("/chronik/readyz/", "localhost")).startsWith("HTTP/1.1 200");
        assertThat(get("/chronik/v1/metadata/digest", "evil.example")).startsWith("HTTP/1.1 403");
        assertThat(get("/chronikmetrics", "localhost")).startsWith("HTTP/1.1 404");
    }

    @Test
    void metricsAreCompressedOnRequest() throws Exception {
        HttpURLConnection scrape = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + http.address().getPort() + "/metrics")
                        .toURL()
                        .openConnection();
        scrape.setRequestProperty("Accept-Encoding", "gzip");
        assertThat(new GZIPInputStream(scrape.getInputStream()).readAllBytes()).isEqualTo(METRICS);
        assertThat(scrape.getContentEncoding()).isEqualTo("gzip");
    }

    @Test
    void nothingButReadingIsAllowed() throws Exception {
        for (String method : List.of("POST", "PUT", "DELETE", "TRACE"))
            assertThat(ask(method + " /metrics HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
                    .startsWith("HTTP/1.1 405")
                    .contains("Allow: GET, HEAD");
        assertThat(ask("HEAD /metrics HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 200")
                .doesNotContain("m 1");
    }

    @Test
    void aFailingHandlerRevealsNoInternals() throws Exception {
        assertThat(get("/broken", "localhost"))
                .startsWith("HTTP/1.1 500")
                .doesNotContain("secret")
                .doesNotContain("at io.chronik");
    }

    @Test
    void anOversizedHeadIsRefused() throws Exception {
        String answer;
        try {
            answer = get("/metrics", "localhost\r\nX: " + "y".repeat(100_000));
        } catch (IOException hungUp) {
            answer = "";
        }
        assertThat(answer).doesNotContain("m 1");
        assertThat(get("/metrics", "localhost")).contains("m 1");
    }

    @Test
    void aTakenPortIsNamed() {
        assertThatThrownBy(() -> HttpServer.start(http.address(), Encryption.NONE, NetworkMeter.NONE, CONFIG, router))
                .isInstanceOf(BindFailure.class)
                .hasMessageContaining("(listener HTTP): the port is in use");
    }

    @Test
    void monitoringRoutesNeedAuthorization() throws Exception {
        // Given
        router.expectAuthorization();
        assertThat(get("/metrics", "localhost")).startsWith("HTTP/1.1 503");
        AtomicReference<String> allowed = new AtomicReference<>("ann");
        router.authorizeMonitoringWith(
                new OneUser(),
                (path, user, _) -> path.equals("/metrics") && user.getName().equals(allowed.get()));
        // Then
        assertThat(get("/readyz", "localhost")).startsWith("HTTP/1.1 200");
        assertThat(get("/metrics", "localhost")).startsWith("HTTP/1.1 401").contains("Www-authenticate: Basic ");
        assertThat(get("/metrics", "localhost\r\nAuthorization: Basic YW5uOnM6Mw=="))
                .startsWith("HTTP/1.1 200");
        assertThat(get("/metrics", "localhost\r\nAuthorization: Bearer ann's")).startsWith("HTTP/1.1 200");
        assertThat(get("/metrics", "localhost\r\nAuthorization: Basic %%%")).startsWith("HTTP/1.1 401");
        assertThat(get("/metrics", "localhost\r\nAuthorization: Bearer YW5uOnM6Mw=="))
                .startsWith("HTTP/1.1 401");
        allowed.set("ANONYMOUS");
        assertThat(get("/metrics", "localhost\r\nAuthorization: Bearer ann's")).startsWith("HTTP/1.1 403");
        assertThat(get("/metrics", "localhost\r\nAuthorization: Bearer the-scraper's-own"))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void onlyProbesAndMetricsGetTheReservedConnections() {
        router.addLazily(List.of("/subjects"), List::of);

        assertThat(router.kindOf("/chronik/readyz/")).isEqualTo(RequestKind.PROBE);
        assertThat(router.kindOf("/metrics")).isEqualTo(RequestKind.MONITORING);
        assertThat(router.kindOf("/subjects/metrics")).isEqualTo(RequestKind.OTHER);
    }
}
