package io.chronik.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.HttpConfig;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import io.chronik.net.NetworkMeter;
import io.chronik.net.tls.Encryption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What RFC 9110 and RFC 9112 require of an origin server. In the requests, `~` stands for the end of a line.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpConformanceTest {
    private final HttpServer http;

    HttpConformanceTest() throws IOException {
        Router router = new Router(1, Optional::empty);
        router.add(List.of(
                Route.get("/page", AccessLevel.MONITORING, "").raw(List.of(), _ -> Response.text(200, "the page")),
                Route.get("/echo", AccessLevel.PUBLIC, "").raw(List.of(), HttpConformanceTest::echo),
                Route.post("/echo", AccessLevel.PUBLIC, "").raw(List.of(), HttpConformanceTest::echo)));
        http = HttpServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Encryption.NONE,
                NetworkMeter.NONE,
                new HttpConfig(List.of(), List.of(), "/kafka"),
                router);
    }

    private static Response echo(Call call) {
        Request request = call.request();
        return Response.text(
                200,
                "query=%s a=%s size=%d body=%.9s"
                        .formatted(
                                request.query(),
                                request.header("A"),
                                request.body().remaining(),
                                UTF_8.decode(request.body())));
    }

    @AfterAll
    void stop() {
        http.close();
    }

    private String exchange(String request) throws IOException {
        try (Socket socket =
                new Socket(http.address().getAddress(), http.address().getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(request.replace("~", "\r\n").getBytes(UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET /page HTTP/1.1~~ | 400 | one Host header",
                "GET /page HTTP/1.0~Host: a~Host: b~~ | 400 | one Host header",
                "GET /page HTTP/1.1~Host: a b~~ | 400 | HOST:PORT",
                "GET /page HTTP/1.1~Host: u@localhost~~ | 400 | HOST:PORT",
                "GET /page HTTP/1.0~~ | 200 | the page",
                "~GET /page HTTP/1.2~Host: localhost~~ | 200 | chunked",
                "GET /page HTTP/2.0~Host: localhost~~ | 505 | HTTP/1.1 and",
                "GET /page http/1.1~Host: localhost~~ | 400 | not a valid",
                "GET http://localhost/page HTTP/1.1~Host: elsewhere.example~~ | 200 | the page",
                "GET http://elsewhere.example/page HTTP/1.1~Host: localhost~~ | 403 | chronik.http.hosts",
                "GET HTTP://localhost HTTP/1.1~Host: localhost~~ | 200 | Vary: Accept",
                "GET https://localhost/page HTTP/1.1~Host: localhost~~ | 421 | without TLS",
                "GET http:///page HTTP/1.1~Host: localhost~~ | 400 | request target",
                "GET http://u@localhost/page HTTP/1.1~Host: localhost~~ | 400 | request target",
                "GET page HTTP/1.1~Host: localhost~~ | 400 | request target",
                "GET * HTTP/1.1~Host: localhost~~ | 400 | request target",
                "GET //echo?ü HTTP/1.1~Host: localhost~~ | 200 | query=%c3%bc",
                "GET /kafka/echo HTTP/1.1~Host: localhost~~ | 200 | size=0",
                "GET /kafkaecho HTTP/1.1~Host: localhost~~ | 404 | chronik.http.path.prefix",
                "OPTIONS * HTTP/1.1~Host: localhost~~ | 204 | Allow: GET, HEAD, POST",
                "OPTIONS /page HTTP/1.1~Host: localhost~~ | 204 | Allow: GET, HEAD, OPTIONS",
                "DELETE /page HTTP/1.1~Host: localhost~~ | 405 | Allow: GET, HEAD, OPTIONS",
                "DELETE /v1/none HTTP/1.1~Host: localhost~~ | 404 | {\"error\":",
                "get /page HTTP/1.1~Host: localhost~~ | 501 | not implemented",
                "CONNECT localhost:1 HTTP/1.1~Host: localhost~~ | 501 | not implemented",
                "GET /echo HTTP/1.1~Host: localhost~A: b~ c~~ | 200 | a=b c",
                "GET /echo HTTP/1.1~Host: localhost~A : b~~ | 400 | not a valid",
                "GET /echo HTTP/1.1~ A: b~Host: localhost~~ | 400 | not a valid",
                "POST /echo HTTP/1.1~Host: x~Transfer-Encoding: Chunked~~2;x=y~ab~1~c~0~A: z~~ | 200 | a= size=3 body=abc",
                "POST /echo HTTP/1.1~Host: x~Transfer-Encoding: chunked~~z~ab~0~~ | 400 | chunked body",
                "POST /echo HTTP/1.1~Host: x~Transfer-Encoding: gzip, chunked~~0~~ | 501 | Transfer-Encoding",
                "POST /echo HTTP/1.1~Host: x~Transfer-Encoding: gzip~~ | 400 | Connection: close",
                "POST /echo HTTP/1.0~Transfer-Encoding: chunked~~0~~ | 400 | Connection: close",
                "POST /echo HTTP/1.1~Host: x~Transfer-Encoding: chunked~Content-Length: 5~~0~~ | 400 | Connection: close",
                "POST /echo HTTP/1.1~Host: x~Content-Length: 1~Content-Length: 2~~ab | 400 | Connection: close",
                "POST /echo HTTP/1.1~Host: x~Content-Length: -1~~ | 400 | Connection: close",
                "POST /echo HTTP/1.1~Host: x~Content-Length: 5~~ab | 400 | before the end",
                "POST /echo HTTP/1.1~Host: x~Content-Encoding: gzip~~ | 415 | Accept-encoding: identity",
                "PUT /echo HTTP/1.1~Host: x~Content-Range: bytes 0-1/9~~ | 400 | partial PUT",
                "POST /echo HTTP/1.1~Host: x~Expect: 100-Continue~Content-Length: 1~~a | 100 | body=a",
                "POST /echo HTTP/1.0~Expect: 100-continue~Content-Length: 1~~a | 200 | body=a",
                "POST /echo HTTP/1.1~Host: x~Expect: 100-continue~Content-Length: 4194305~~ | 413 | 4194304 bytes",
                "POST /echo HTTP/1.1~Host: x~Expect: more~~ | 417 | 100-continue",
                "GET /page HTTP/1.1~Host: localhost~If-Match: \"a\"~~ | 412 | no entity tag",
                "GET /page HTTP/1.1~Host: localhost~If-Match: *~If-None-Match: \"a\"~~ | 200 | the page",
                "GET /none HTTP/1.1~Host: localhost~If-None-Match: *~~ | 404 | not found"
            })
    void eachRequestGetsItsStatus(String request, int status, String text) throws IOException {
        assertThat(exchange(request)).startsWith("HTTP/1.1 " + status).contains(text, "\r\nDate: ");
    }

    @Test
    void responsesWithoutContentEndWithTheirHeaderFields() throws IOException {
        String responses = exchange("HEAD /page HTTP/1.1~Host: localhost~~OPTIONS /page HTTP/1.1~Host: localhost~~"
                + "GET /page HTTP/1.1~Host: localhost~If-None-Match: *~~HEAD /page HTTP/1.1~~");

        assertThat(responses.replaceAll("(?s)HTTP/1.1 (\\d+).*?\r\n\r\n", "$1 "))
                .isEqualTo("200 204 304 400 ");
    }

    @Test
    void nothingIsReadAfterTheLastRequestOfAConnection() throws IOException {
        String next = "GET /page HTTP/1.1~Host: localhost~~";

        assertThat(exchange("GET /echo HTTP/1.1~Host: x~Connection: TE, Close~~" + next))
                .doesNotContain("the page");
        assertThat(exchange("POST /echo HTTP/1.1~Host: x~Content-Length: 9999999~~" + next))
                .doesNotContain("the page");
    }

    @Test
    void eachLimitIsNamed() throws IOException {
        String chunked = "POST /echo HTTP/1.1~Host: x~Transfer-Encoding: chunked~~";
        String mebibyte = "100000~" + "a".repeat(1 << 20) + "~";

        assertThat(exchange("GET /" + "a".repeat(9_000) + " HTTP/1.1~Host: x~~"))
                .startsWith("HTTP/1.1 414")
                .contains("8192 bytes");
        assertThat(exchange("GET / HTTP/1.1~Host: x~" + "A: b~".repeat(10_000) + "~"))
                .startsWith("HTTP/1.1 431")
                .contains("32768 bytes");
        assertThat(exchange(chunked + mebibyte.repeat(4) + "0~~")).contains("size=4194304");
        assertThat(exchange(chunked + mebibyte.repeat(5) + "0~~"))
                .startsWith("HTTP/1.1 413")
                .contains("4 MiB");
    }

    @Test
    void aDamagedRequestNeverBreaksTheServer() throws IOException {
        String request = "POST http://localhost/echo?a=%20 HTTP/1.1~Host: [::1]:80~Accept-Encoding: gzip;q=0.5~"
                + "Transfer-Encoding: chunked~~2;x~ab~0~~";
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            StringBuilder damaged = new StringBuilder(request);
            for (int i = random.nextInt(1, 4); i > 0; i--)
                damaged.setCharAt(random.nextInt(damaged.length()), " ~:/%[;,0\0ü".charAt(random.nextInt(11)));

            assertThat(exchange(damaged + "~~")).as("seed %d", seed).matches("(?s)HTTP/1.1 (?!500)\\d{3} .*");
        }
    }
}
