package io.chronik.http.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.chronik.host.config.NodeSettings;
import io.chronik.http.protocol.HttpPort.Limits;
import io.chronik.http.protocol.Response.Body;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.NetworkMeter;
import io.chronik.net.NoLeaks;
import io.chronik.net.tls.Encryption;
import io.chronik.net.tls.Encryption.Mode;
import io.chronik.tls.HttpTls;
import io.chronik.tls.TestCa;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// What clients do that are slow, silent, too many, or speak TLS where there is none and the reverse.
@ExtendWith(NoLeaks.class)
@Tag("slow")
class HttpPortTest {
    private static final long LONG_MS = 600_000;
    private static final long SHORT_MS = 50;
    private static final String ONCE = "GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
    private static final String AGAIN = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";
    private static final byte[] MEBIBYTE = new byte[1 << 20];
    private static final Body ENDLESS = out -> {
        while (true) out.write(MEBIBYTE);
    };

    /// The port's, with keys of `authority`; the test says when they count.
    private static final class Switched implements Encryption {
        private final HttpTls tls = HttpTls.always(new NodeSettings(new KafkaConfigCatalog(), Map.of()));
        private final Mode mode;

        Switched(Mode mode, TestCa authority) throws Exception {
            this.mode = mode;
            tls.use(authority.node("cluster", 1));
        }

        @Override
        public Mode mode() {
            return mode;
        }

        @Override
        public SslContext context() {
            return tls.context();
        }

        @Override
        public KafkaPrincipal principal(SSLSession session, InetAddress peer, String listener) {
            return tls.principal(session, peer, listener);
        }
    }

    private final AtomicInteger refused = new AtomicInteger();

    @SuppressWarnings("NullAway.Init")
    private HttpPort port;

    @AfterEach
    void close() {
        port.close();
    }

    private void open(Limits limits, Body body) throws IOException {
        open(limits, Encryption.NONE, body);
    }

    private void open(Limits limits, Encryption encryption, Body body) throws IOException {
        port = HttpPort.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                limits,
                encryption,
                new NetworkMeter() {
                    @Override
                    public void onResponse(
                            ApiKeys api, int requestBytes, long replyBytes, long localNs, long remoteNs, long sendNs) {}

                    @Override
                    public void onConnections(String listener, int delta) {}

                    @Override
                    public void onTlsRejected(String listener) {
                        refused.incrementAndGet();
                    }
                },
                _ -> Response.compressible("text/plain", body));
    }

    private Socket connect(String request) throws IOException {
        Socket socket = new Socket(port.address().getAddress(), port.address().getPort());
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /// Until the node ends the connection.
    private static String rest(Socket socket) throws IOException {
        try (socket) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (SocketException reset) {
            return "";
        }
    }

    @Test
    void whoDoesNotAskInTimeIsCutOff() throws IOException {
        open(new Limits(9, SHORT_MS, LONG_MS, LONG_MS), _ -> {});
        assertThat(rest(connect(""))).isEmpty();
        await().untilAsserted(() -> assertThat(rest(connect("GET / HTTP/1.1\r\nHost:")))
                .startsWith("HTTP/1.1 408")
                .contains("limit of 50 ms"));
    }

    @Test
    void anIdleConnectionEnds() throws IOException {
        open(new Limits(9, LONG_MS, LONG_MS, SHORT_MS), _ -> {});
        assertThat(rest(connect(AGAIN))).startsWith("HTTP/1.1 200").endsWith("\r\n0\r\n\r\n");
    }

    @Test
    void whoDoesNotReadIsCutOff() throws Exception {
        CountDownLatch cut = new CountDownLatch(1);
        open(new Limits(9, LONG_MS, SHORT_MS, LONG_MS), out -> {
            try {
                ENDLESS.writeTo(out);
            } finally {
                cut.countDown();
            }
        });
        try (Socket _ = connect(AGAIN)) {
            cut.await();
        }
    }

    @Test
    void whoDoesNotReadHoldsUpNoStop() throws Exception {
        TestCa authority = new TestCa();
        for (Mode mode : List.of(Mode.NEVER, Mode.REQUIRED)) {
            CountDownLatch begun = new CountDownLatch(1);
            open(new Limits(9, LONG_MS, LONG_MS, LONG_MS), new Switched(mode, authority), out -> {
                begun.countDown();
                ENDLESS.writeTo(out);
            });
            try (Socket client = mode == Mode.NEVER
                    ? connect("")
                    : authority.connect(port.address().getPort(), null)) {
                client.getOutputStream().write(ONCE.getBytes(StandardCharsets.US_ASCII));
                begun.await();
                port.close();
            }
        }
    }

    @Test
    void oneTooManyIsTurnedAwayUntilAnotherHasGone() throws IOException {
        open(new Limits(1, LONG_MS, LONG_MS, LONG_MS), _ -> {});
        try (Socket first = connect(
                "POST / HTTP/1.1\r\nHost: x\r\nConnection: close\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n")) {
            assertThat(first.getInputStream().read()).isEqualTo('H');
            assertThat(rest(connect(AGAIN))).startsWith("HTTP/1.1 503").contains("Retry-after: 1", "at most 1 HTTP");
            first.getOutputStream().write('x');
            assertThat(rest(first)).contains("HTTP/1.1 200");
        }
        await().until(() -> rest(connect(ONCE)).startsWith("HTTP/1.1 200"));
    }

    @Test
    void aPageThatBreaksOffDoesNotLookWhole() throws IOException {
        open(Limits.DEFAULTS, out -> {
            out.write(MEBIBYTE);
            throw new IllegalStateException("broken");
        });
        assertThat(rest(connect(AGAIN))).doesNotEndWith("\r\n0\r\n\r\n");
    }

    @Test
    void whoSendsABodyGetsTheWholeAnswer() throws IOException {
        open(Limits.DEFAULTS, out -> out.write('x'));
        assertThat(rest(post(50_000))).startsWith("HTTP/1.1 200").endsWith("1\r\nx\r\n0\r\n\r\n");
        assertThat(rest(post(5_000_000))).startsWith("HTTP/1.1 413").endsWith("\r\n0\r\n\r\n");
    }

    @Test
    void aNodeThatIsBusyWithOtherBodiesDoesNotCallTheNextTooLarge() throws IOException {
        open(new Limits(9, LONG_MS, LONG_MS, LONG_MS), _ -> {});
        List<Socket> stalled = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            stalled.add(
                    connect("POST / HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: 4194304\r\n\r\n"));
            assertThat(stalled.getLast().getInputStream().readNBytes(12))
                    .asString()
                    .isEqualTo("HTTP/1.1 100");
        }

        assertThat(rest(post(100_000))).startsWith("HTTP/1.1 503").contains("busy", "16 MiB", "Retry-after");
        assertThat(rest(post(1_000))).startsWith("HTTP/1.1 200");

        for (Socket socket : stalled) socket.close();
        await().until(() -> rest(post(4 << 20)).startsWith("HTTP/1.1 200"));
    }

    @Test
    void aResponseThatBreaksOffIsResetWhereNoChunkCanSaySo() throws IOException {
        open(Limits.DEFAULTS, out -> {
            out.write(MEBIBYTE);
            throw new IOException("broken");
        });
        try (Socket socket = connect("GET / HTTP/1.0\r\n\r\n")) {
            assertThatThrownBy(socket.getInputStream()::readAllBytes).isInstanceOf(SocketException.class);
        }
    }

    private Socket post(int length) throws IOException {
        return connect("POST / HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: " + length + "\r\n\r\n"
                + "y".repeat(length));
    }

    /// Each is long enough to be sent in pieces.
    @Test
    void answersComeInTheOrderOfTheRequests() throws IOException {
        AtomicInteger asked = new AtomicInteger();
        open(Limits.DEFAULTS, out -> {
            String letter = "uvwxyz".substring(asked.get(), asked.incrementAndGet());
            out.write(letter.repeat(300_000).getBytes(StandardCharsets.US_ASCII));
        });
        assertThat(rest(connect(AGAIN.repeat(4) + AGAIN.replace("GET", "HEAD") + ONCE))
                        .replaceAll("(?s)HTTP/1.1 200.*?\r\n\r\n", "|")
                        .replaceAll("[0-9a-f]+\r\n|\r\n", "")
                        .replaceAll("([u-z])\\1+", "$1"))
                .isEqualTo("|u|v|w|x||y");
    }

    @Test
    void whoSaysNoMoreIsAnswered() throws IOException {
        open(new Limits(9, LONG_MS, LONG_MS, LONG_MS), out -> out.write('x'));
        Socket socket = connect(AGAIN.repeat(300));
        socket.shutdownOutput();
        assertThat(rest(socket).split("HTTP/1.1 200", -1)).hasSize(301);
    }

    @Test
    void whoSpeaksHttp10SeesTheEndOfAPageByTheEndOfTheConnection() throws IOException {
        open(new Limits(9, LONG_MS, LONG_MS, LONG_MS), out -> out.write('x'));
        assertThat(rest(connect("GET / HTTP/1.0\r\n\r\n")))
                .contains("Connection: close")
                .doesNotContain("chunked")
                .endsWith("\r\n\r\nx");
    }

    @Test
    void whatIsNoRequestIsRefusedAtOnce() throws IOException {
        open(new Limits(9, LONG_MS, LONG_MS, LONG_MS), _ -> {});
        for (String wrong : List.of(
                "\0\0\0\7",
                "GET /\r\n\r\n",
                "GET /%zz HTTP/1.1\r\nHost: x\r\n\r\n",
                "GET / HTTP/1.1\r\nno colon\r\n\r\n",
                "GET / HTTP/1.1\r\nA: b\nHost: x\r\n\r\n",
                "GET / HTTP/1.1\r\nHost : x\r\n\r\n",
                "GET / HTTP/1.1\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n"))
            assertThat(rest(connect(wrong)))
                    .as(wrong.substring(0, Math.min(40, wrong.length())))
                    .startsWith("HTTP/1.1 400");
    }

    /// The limits are long, so an answer is one that came at once.
    @Test
    void theFirstByteOfAConnectionTellsWhatItSpeaks() throws Exception {
        TestCa authority = new TestCa();
        for (Mode mode : Mode.values()) {
            open(new Limits(9, LONG_MS, LONG_MS, LONG_MS), new Switched(mode, authority), out -> out.write('x'));
            String plain = rest(connect(ONCE));
            String encrypted = encrypted(authority);
            switch (mode) {
                case NEVER -> {
                    assertThat(plain).startsWith("HTTP/1.1 200");
                    assertThat(encrypted).isEmpty();
                    assertThat(refused).hasValue(0);
                }
                case ACCEPTED -> {
                    assertThat(plain).startsWith("HTTP/1.1 200");
                    assertThat(encrypted).startsWith("HTTP/1.1 200");
                    assertThat(refused).hasValue(0);
                }
                case REQUIRED -> {
                    assertThat(plain).startsWith("HTTP/1.1 400").contains("this port accepts https only");
                    assertThat(rest(connect("\0\0\0\7"))).contains("this port accepts https only");
                    assertThat(encrypted).startsWith("HTTP/1.1 200");
                    assertThat(refused).hasValue(2);
                    assertThat(encrypted(new TestCa())).isEmpty();
                    await().untilAsserted(() -> assertThat(refused).hasValue(3));
                }
            }
            port.close();
        }
    }

    /// Empty when there is no handshake.
    private String encrypted(TestCa authority) throws Exception {
        try (SSLSocket socket = authority.connect(port.address().getPort(), null)) {
            socket.startHandshake();
            socket.getOutputStream().write(ONCE.getBytes(StandardCharsets.US_ASCII));
            return rest(socket);
        } catch (SSLException refusal) {
            return "";
        }
    }
}
