package io.chronik.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.server.config.HttpConfig;
import io.chronik.server.http.HttpServer.Content;
import io.chronik.server.http.HttpServer.Health;
import io.chronik.server.http.HttpServer.Page;
import io.chronik.server.net.NetworkMeter;
import io.chronik.server.net.tls.Encryption;
import io.chronik.server.net.transport.BindFailure;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpServerTest {
    private static final byte[] METRICS = "m 1\n".getBytes(StandardCharsets.US_ASCII);
    private static final HttpConfig CONFIG = new HttpConfig(List.of("chronik.example"), List.of(), "");

    private final AtomicReference<Health> health = new AtomicReference<>(new Health(true, "ok"));
    private HttpServer http;

    @BeforeEach
    void start() throws BindFailure {
        Map<String, Route> pages = Map.of(
                "/readyz", Route.open(Page.check(health::get)),
                "/metrics", Route.guarded(() -> Content.large("text/plain", out -> out.write(METRICS))),
                "/v1/metadata/digest", Route.guarded(() -> Content.json("{\"appliedIndex\":7}")),
                "/cluster", Route.guarded(() -> Content.json("{}")).forWhoMay(),
                "/broken",
                        Route.guarded(() -> {
                            throw new IllegalStateException("secret");
                        }));
        http = HttpServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Encryption.NONE,
                NetworkMeter.NONE,
                CONFIG,
                pages);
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
    void pagesAreServedByExactPathAndListedAtTheRoot() throws Exception {
        assertThat(get("/metrics", "localhost")).startsWith("HTTP/1.1 200").contains("m 1\n");
        assertThat(get("/metrics?name[]=x", "localhost")).startsWith("HTTP/1.1 200");
        assertThat(get("/", "localhost")).contains("/metrics\n/readyz\n/v1/metadata/digest");
        assertThat(get("/v1/metadata/digest", "localhost"))
                .contains("application/json")
                .contains("{\"appliedIndex\":7}");
        assertThat(get("/metrics/x", "localhost")).startsWith("HTTP/1.1 404");
        assertThat(get("/../etc/passwd", "localhost")).startsWith("HTTP/1.1 404");
    }

    @Test
    void aFailedCheckIsServiceUnavailable() throws Exception {
        assertThat(get("/readyz", "localhost")).startsWith("HTTP/1.1 200").contains("ok");
        health.set(new Health(false, "recovering"));
        assertThat(get("/readyz", "localhost")).startsWith("HTTP/1.1 503").contains("recovering");
    }

    @Test
    void guardedPagesAnswerOnlyNamesThatCannotBeRebound() throws Exception {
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
    void openPagesAnswerAnyName() throws Exception {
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
    void largePagesAreCompressedForWhoAsks() throws Exception {
        HttpURLConnection scrape = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + http.address().getPort() + "/metrics")
                        .toURL()
                        .openConnection();
        scrape.setRequestProperty("Accept-Encoding", "gzip");
        assertThat(new GZIPInputStream(scrape.getInputStream()).readAllBytes()).isEqualTo(METRICS);
        assertThat(scrape.getContentEncoding()).isEqualTo("gzip");
    }

    @Test
    void onlyWhoNamesGzipAndDoesNotRefuseItGetsIt() {
        for (String asks : List.of("gzip", "deflate, GZIP;q=0.5", "br;q=1.0,x-gzip", "*"))
            assertThat(gzip(asks, true)).as(asks).isTrue();
        for (String refuses :
                List.of("", "identity", "gzip;q=0", "gzip; q=0.000", "deflate", "*, gzip;q=0", "gzip;q=0.1, identity"))
            assertThat(gzip(refuses, true)).as(refuses).isFalse();
        assertThat(gzip("gzip", false)).isFalse();
        assertThat(gzip("gzip, identity;q=0", false)).isTrue();
    }

    private static boolean gzip(String accepted, boolean isLarge) {
        return AcceptedCoding.gzip(new DefaultHttpHeaders().add("Accept-Encoding", accepted), isLarge);
    }

    @Test
    void theDateIsWrittenAsHttpHasIt() {
        assertThat(ResponseWriter.date(Instant.parse("1994-11-06T08:49:37Z")))
                .isEqualTo("Sun, 06 Nov 1994 08:49:37 GMT");
        assertThat(ResponseWriter.date(Instant.parse("2026-12-20T00:00:00Z")))
                .isEqualTo("Sun, 20 Dec 2026 00:00:00 GMT");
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
    void aFailingPageTellsNoInternals() throws Exception {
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
        assertThatThrownBy(() -> HttpServer.start(http.address(), Encryption.NONE, NetworkMeter.NONE, CONFIG, Map.of()))
                .isInstanceOf(BindFailure.class)
                .hasMessageContaining("(listener HTTP): the port is in use");
    }

    @Test
    void pagesAboutTheClusterAreForWhoMay() throws Exception {
        // Given
        http.restrict((path, visitor) -> {
            assertThat(path).isEqualTo("/cluster");
            assertThat(visitor.isPrivate()).isTrue();
            if (visitor.login() == null) return MonitoringAuthorizer.Answer.LOGIN;
            return visitor.login().password().equals("s:3")
                    ? MonitoringAuthorizer.Answer.SHOWN
                    : MonitoringAuthorizer.Answer.REFUSED;
        });
        // Then
        assertThat(get("/metrics", "localhost")).startsWith("HTTP/1.1 200");
        assertThat(get("/cluster", "localhost")).startsWith("HTTP/1.1 401").contains("Www-authenticate: Basic ");
        assertThat(get("/cluster", "localhost\r\nAuthorization: Basic YW5uOnM6Mw=="))
                .startsWith("HTTP/1.1 200");
        assertThat(get("/cluster", "localhost\r\nAuthorization: Basic YW5uOg=="))
                .startsWith("HTTP/1.1 403");
        assertThat(get("/cluster", "localhost\r\nAuthorization: Basic %%%")).startsWith("HTTP/1.1 401");
        assertThat(get("/cluster", "localhost\r\nAuthorization: Bearer YW5uOnM6Mw=="))
                .startsWith("HTTP/1.1 401");
    }
}
