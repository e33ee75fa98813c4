package io.chronik.net.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.ClientConnection;
import io.chronik.net.ConnectionAuthenticator;
import io.chronik.net.NetworkSettings;
import io.chronik.net.RawClient;
import io.chronik.net.RequestHandler;
import io.chronik.net.transport.EventLoops;
import io.chronik.tls.CertificateMeter;
import io.chronik.tls.ListenerTls;
import io.chronik.tls.TestCa;
import io.chronik.tls.TestCa.Identity;
import io.chronik.tls.WatchedKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who comes into a listener that speaks TLS, and what is said of those who do not.
@Tag("slow")
class EncryptedListenerTest {
    private static final int MAX_STRANGERS = 10;
    private static final String LISTENER = "ENCRYPTED";

    private final Instant now = Instant.now();

    private final BlockingQueue<ClientConnection> asked = new LinkedBlockingQueue<>();
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final Logger log = (Logger) org.slf4j.LoggerFactory.getLogger("io.chronik");
    private final Map<String, String> set = new HashMap<>();
    private long frameMs = 10_000;

    @SuppressWarnings("NullAway.Init")
    private TestCa authority;

    @SuppressWarnings("NullAway.Init")
    private WatchedKeys keys;

    @SuppressWarnings("NullAway.Init")
    private TestServer server;

    @TempDir
    Path directory;

    @BeforeEach
    void record() throws Exception {
        lines.start();
        log.addAppender(lines);
        authority = new TestCa();
        authority.issue("CN=node").writePem(directory.resolve("node.pem"));
        Files.writeString(directory.resolve("authorities.pem"), TestCa.pem(authority.certificate()));
        set.put("ssl.keystore.location", directory.resolve("node.pem").toString());
        set.put("ssl.truststore.location", directory.resolve("authorities.pem").toString());
    }

    @AfterEach
    void close() {
        log.detachAppender(lines);
        if (server != null) server.close();
    }

    private void start(String... settings) throws Exception {
        for (int i = 0; i < settings.length; i += 2) set.put(settings[i], settings[i + 1]);
        NodeSettings node = new NodeSettings(new KafkaConfigCatalog(), set);
        ListenerTls tls = new ListenerTls(node, "PLAINTEXT", SecurityProtocol.SSL);
        keys = new WatchedKeys(node, "PLAINTEXT", tls, CertificateMeter.NONE);
        RequestHandler versions = TestServer.versions();
        server = new TestServer(
                LISTENER,
                EventLoops.start(2),
                NetworkSettings.defaults()
                        .withTimes(60_000, frameMs)
                        .withConnections(2 * MAX_STRANGERS, Integer.MAX_VALUE),
                new ListenerSecurity(SecurityProtocol.SSL, tls, ConnectionAuthenticator.NONE),
                request -> {
                    asked.add(request.connection());
                    if (request.body() instanceof ApiVersionsRequest) versions.handle(request);
                    else TestServer.REFUSE.handle(request);
                });
    }

    private int port() {
        return server.listener.address().getPort();
    }

    private RawClient client(@Nullable Identity own, String... protocols) throws Exception {
        return new RawClient(authority.connect(port(), own, protocols));
    }

    /// The one line that says why `refused` did not get in.
    private void assertRefused(RawClient refused, String reason) throws IOException {
        assertThatThrownBy(refused::ping).isInstanceOf(IOException.class);
        refused.close();
        Awaitility.await().untilAsserted(() -> assertThat(refusals()).hasSize(1));
        assertThat(refusals().getFirst()).contains("peer=\"127.0.0.1\"", reason);
        assertThat(asked).isEmpty();
    }

    /// Other tests run beside this one, with listeners of other names.
    private List<String> refusals() {
        return List.copyOf(lines.list).stream()
                .filter(line -> line.getMessage().startsWith("connection"))
                .map(line -> line.getMessage() + " " + line.getKeyValuePairs())
                .filter(line -> line.contains("listener=\"" + LISTENER + "\""))
                .toList();
    }

    @Test
    void clientIsKnownByItsCertificateAsTheRulesSay() throws Exception {
        // Given
        start(
                "ssl.client.auth", "required",
                "ssl.principal.mapping.rules", "RULE:^CN=([^,]+),.*$/$1/L,DEFAULT");

        // When
        try (RawClient client = client(authority.issue("CN=Alice,O=Example"))) {
            client.ping();
        }

        // Then
        ClientConnection connection = asked.take();
        assertThat(connection.principal()).isEqualTo(new KafkaPrincipal("User", "alice"));
        assertThat(connection.protocol()).isEqualTo(SecurityProtocol.SSL);
    }

    @Test
    void clientWithoutCertificateIsAnonymousWhereNoneIsRequired() throws Exception {
        start("ssl.client.auth", "requested");
        try (RawClient client = client(null)) {
            client.ping();
        }
        assertThat(asked.take().principal()).isEqualTo(KafkaPrincipal.ANONYMOUS);
    }

    @Test
    void bothVersionsOfTlsAreSpoken() throws Exception {
        start();
        for (String version : List.of("TLSv1.2", "TLSv1.3")) {
            try (RawClient client = client(null, version)) {
                client.ping();
                assertThat(((SSLSocket) client.socket()).getSession().getProtocol())
                        .isEqualTo(version);
            }
        }
    }

    /// The kernel holds back parts of long ones ([LowWaterMark]), and must not wait for more than comes.
    @Test
    void requestsAreAnsweredWhateverTheirLength() throws Exception {
        start();
        try (RawClient client = client(null)) {
            client.socket().setTcpNoDelay(true);
            client.socket().setSoTimeout(10_000);
            for (int bytes = 60_000; bytes < 300_000; bytes += 3_001) {
                var data = new SaslAuthenticateRequestData().setAuthBytes(new byte[bytes]);
                if (bytes % 2 == 0) client.ping();

                client.send(new SaslAuthenticateRequest(data, (short) 2), bytes);

                assertThat(client.receiveCorrelationId()).isEqualTo(bytes);
            }
        }
    }

    @Test
    void missingCertificateIsRefused() throws Exception {
        start("ssl.client.auth", "required");
        assertRefused(client(null), "a client certificate is required");
    }

    @Test
    void expiredCertificateIsRefused() throws Exception {
        start("ssl.client.auth", "required");
        Identity old = authority.issue("CN=old", "EC", now.minus(Duration.ofDays(2)), now.minus(Duration.ofDays(1)));
        assertRefused(client(old), "the certificate has expired");
    }

    @Test
    void certificateOfTomorrowIsRefused() throws Exception {
        start("ssl.client.auth", "required");
        Identity early = authority.issue("CN=early", "EC", now.plus(Duration.ofDays(1)), now.plus(Duration.ofDays(2)));
        assertRefused(client(early), "the certificate is not valid yet");
    }

    /// Clients show it only because the authority has the name of ours.
    @Test
    void certificateOfAnotherAuthorityIsRefused() throws Exception {
        start("ssl.client.auth", "required");
        assertRefused(
                client(new TestCa(authority.name()).issue("CN=alice")),
                "the certificate is not signed by a trusted CA");
    }

    @Test
    void clientThatDoesNotTrustTheNodeIsNamed() throws Exception {
        start();
        RawClient stranger = new RawClient(new TestCa().connect(port(), null));
        assertRefused(stranger, "the peer rejected our certificate");
    }

    @Test
    void plainClientIsRefusedAtOnce() throws Exception {
        start();
        assertRefused(new RawClient(server.listener.address()), "the client sent plaintext");
    }

    @Test
    void tlsClientIsRefusedByPlainListener() throws Exception {
        server = new TestServer(
                LISTENER,
                EventLoops.start(2),
                NetworkSettings.defaults(),
                ListenerSecurity.NONE,
                TestServer.versions());
        assertRefused(client(null), "TLS ClientHello on a plaintext listener");
    }

    @Test
    void silentClientIsSentAway() throws Exception {
        frameMs = 500;
        start();
        RawClient silent = new RawClient(server.listener.address());
        assertThat(silent.closedByServer()).isTrue();
        assertThat(refusals()).singleElement().asString().contains("timed out waiting for the TLS ClientHello");
    }

    @Test
    void clientThatStopsInTheHandshakeIsSentAway() throws Exception {
        frameMs = 500;
        start();
        RawClient slow = new RawClient(server.listener.address());
        slow.send((byte) 0x16, (byte) 3, (byte) 1, (byte) 1, (byte) 0, (byte) 1);
        assertThat(slow.closedByServer()).isTrue();
        assertThat(refusals()).singleElement().asString().contains("timed out waiting for the TLS ClientHello");
    }

    @Test
    void handshakesThatNeverEndKeepNobodyOut() throws Exception {
        // Given
        start();
        byte[] hello = authority.hello();
        List<RawClient> stalled = new ArrayList<>();

        // When: as many as there may be connections at all
        for (int i = 0; i < 2 * MAX_STRANGERS; i++) {
            stalled.add(new RawClient(server.listener.address()).send(hello));
            assertThat(stalled.getLast().socket().getInputStream().read()).isEqualTo(0x16);
        }

        // Then: the oldest have made room
        try (RawClient late = client(null)) {
            late.ping();
        }
        assertThat(stalled.getFirst().closedByServer()).isTrue();
        for (RawClient one : stalled) one.close();
    }

    @Test
    void whoSaysNothingBehindTlsIsSentAwayAndWhoHasAskedForSomethingStays() throws Exception {
        frameMs = 1_000;
        start();
        RawClient busy = client(null);
        busy.send(new MetadataRequest(new MetadataRequestData(), (short) 12), 1).receive();

        // When
        RawClient silent = client(null);
        RawClient half = client(null).sendInt(100).send((byte) 0);

        // Then
        assertThat(silent.closedByServer()).isTrue();
        assertThat(half.closedByServer()).isTrue();
        busy.ping();
    }

    @Test
    void renewedCertificateServesNewConnectionsAndOldOnesGoOn() throws Exception {
        // Given
        start();
        RawClient before = client(null);
        before.ping();

        // When
        authority.issue("CN=renewed").writePem(directory.resolve("node.pem"));
        keys.refresh();

        // Then
        try (before;
                RawClient after = client(null)) {
            assertThat(nodeSeenBy(after)).isEqualTo("CN=renewed");
            assertThat(nodeSeenBy(before)).isEqualTo("CN=node");
            before.ping();
        }
    }

    @Test
    void brokenFileKeepsTheCertificateFromBeforeAndIsToldOnce() throws Exception {
        // Given
        start();

        // When
        Files.writeString(
                directory.resolve("node.pem"), authority.issue("CN=half").chainPem());
        keys.refresh();
        keys.refresh();

        // Then
        try (RawClient client = client(null)) {
            assertThat(nodeSeenBy(client)).isEqualTo("CN=node");
        }
        assertThat(lines.list)
                .filteredOn(line -> line.getMessage().contains("keeping the previous certificate"))
                .singleElement()
                .satisfies(
                        line -> assertThat(line.getKeyValuePairs().toString()).contains("has no private key"));
    }

    private static String nodeSeenBy(RawClient client) throws Exception {
        client.ping();
        return ((SSLSocket) client.socket()).getSession().getPeerPrincipal().getName();
    }

    @Test
    void addressOfTheLoopbackIsTheClientsOwn() throws Exception {
        start();
        try (RawClient client = client(null)) {
            client.ping();
        }
        assertThat(asked.take().peer()).isEqualTo(InetAddress.getLoopbackAddress());
    }
}
