package io.chronik.links.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.chronik.security.SecurityFeature;
import io.chronik.server.TestCluster;
import io.chronik.server.feature.Features;
import io.chronik.tls.TestCa;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// The source is a real node, with one listener for SASL over TLS and one for mutual TLS.
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class SourceClientTest {
    private static final long TIMEOUT_MS = 60_000;
    private static final String PASSWORD = "admin-\"secret";

    @TempDir
    static Path directory;

    private static TestCa ca;
    private static TestCluster cluster;

    @BeforeAll
    static void startSource() throws Exception {
        ca = new TestCa();
        Path trusted = Files.writeString(directory.resolve("ca.pem"), TestCa.pem(ca.certificate()));
        cluster = TestCluster.unstarted(
                directory,
                1,
                "listeners=SASL_SSL://127.0.0.1:0,SSL://127.0.0.1:0",
                "ssl.keystore.type=PEM",
                "ssl.keystore.location=" + ca.issue("CN=node").writePem(directory.resolve("node.pem")),
                "ssl.truststore.type=PEM",
                "ssl.truststore.location=" + trusted,
                "listener.name.ssl.ssl.client.auth=required",
                "listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule"
                        + " required user_admin=\"admin-\\\"secret\";");
        cluster.start(1, Features.of(List.of(new SecurityFeature())));
    }

    @AfterAll
    static void stopSource() {
        cluster.close();
    }

    @Test
    void plainAndScramAuthenticateOverTls() throws Exception {
        try (Admin admin = SourceAdmin.create(config("SASL_SSL", sasl("PLAIN", "admin", PASSWORD)), "test")) {
            var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice", scram, "secret")))
                    .all()
                    .get();
        }

        assertThat(brokers(config("SASL_SSL", sasl("SCRAM-SHA-512", "alice", "secret"))))
                .isOne();
    }

    @Test
    void keyStoresBecomePemTextForMutualTls() throws Exception {
        // Given
        Path keys = ca.issue("CN=link").writeStore(directory.resolve("link.p12"), "PKCS12", "store-secret");
        Path trusted = ca.writeStore(directory.resolve("trusted.jks"), "JKS", "trust-secret");

        // When
        Map<String, String> inline = SourceConfig.inlineKeyFiles(Map.of(
                "security.protocol", "SSL",
                "ssl.keystore.location", keys.toString(),
                "ssl.keystore.password", "store-secret",
                "ssl.truststore.location", trusted.toString(),
                "ssl.truststore.password", "trust-secret"));

        // Then
        Files.delete(keys);
        Files.delete(trusted);
        assertThat(brokers(config("SSL", inline))).isOne();
    }

    @Test
    void aWrongPasswordIsReportedWithoutIt() throws Exception {
        SourceConfig config = config("SASL_SSL", sasl("PLAIN", "admin", "wrong-secret"));

        assertThatThrownBy(() -> brokers(config))
                .isInstanceOf(SourceFailure.class)
                .hasMessageContaining("rejected the link's credentials (SASL_SSL, PLAIN as admin)")
                .hasMessageNotContaining("wrong-secret");
    }

    @Test
    void anUnreachableFirstAddressDoesNotHideRejectedCredentials() throws Exception {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            SourceConfig config = SourceConfig.of(
                    "127.0.0.1:" + notListening.getLocalPort() + ",localhost:"
                            + cluster.node(1).ports().get("SASL_SSL"),
                    sasl("PLAIN", "admin", "wrong-secret"));

            assertThatThrownBy(() -> brokers(config))
                    .hasMessageContainingAll("is unreachable", "rejected the link's credentials");
        }
    }

    @Test
    void kafkasClientLogsNoPasswordAtAnyLevel() throws Exception {
        // Given
        Logger kafka = (Logger) LoggerFactory.getLogger("org.apache.kafka");
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                IThrowableProxy cause = event.getThrowableProxy();
                lines.add(event.getFormattedMessage() + (cause == null ? "" : ThrowableProxyUtil.asString(cause)));
            }
        };
        appender.start();
        kafka.addAppender(appender);
        kafka.setAdditive(false);
        kafka.setLevel(Level.TRACE);

        // When
        try {
            for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256")) {
                SourceConfig config = config("SASL_SSL", sasl(mechanism, "admin", "unlogged-secret"));
                assertThatThrownBy(() -> brokers(config)).isInstanceOf(SourceFailure.class);
                try (Admin admin = SourceAdmin.create(config, "test")) {
                    assertThatThrownBy(() -> admin.listTopics().names().get()).hasMessageContaining("Authentication");
                }
            }
        } finally {
            kafka.setLevel(null);
            kafka.setAdditive(true);
            kafka.detachAppender(appender);
        }

        // Then
        assertThat(lines)
                .anyMatch(line -> line.contains("Authentication failed"))
                .noneMatch(line -> line.contains("unlogged-secret"));
    }

    @Test
    void anUntrustedCertificateIsReported() throws Exception {
        Map<String, String> properties = sasl("PLAIN", "admin", PASSWORD);
        properties.put("ssl.truststore.certificates", TestCa.pem(new TestCa("CN=other").certificate()));

        assertThatThrownBy(() -> brokers(config("SASL_SSL", properties)))
                .hasMessageContaining("not signed by a CA that the link trusts");
    }

    @Test
    void anUnusableKeyIsReportedWithoutIt() {
        Map<String, String> properties = Map.of(
                "security.protocol", "SSL",
                "ssl.keystore.key", "not-a-key",
                "ssl.keystore.certificate.chain", "not-a-certificate");

        assertThatThrownBy(() -> brokers(config("SSL", properties)))
                .isInstanceOf(SourceFailure.class)
                .hasMessageContaining("cannot use the source")
                .hasMessageNotContaining("not-a-key");
    }

    @Test
    void aPortThatSpeaksAnotherProtocolIsNamedInsteadOfExhaustingTheHeap() throws Exception {
        assertThat(failureOnReply("HTTP/1.1 400 Bad Request\r\n\r\n")).contains("speaks HTTP");
        assertThat(failureOnReply("\u0015\3\3\0\2\2P")).contains("expects TLS");
        assertThat(failureOnReply("\0\0\0\2no")).contains("not valid in the Kafka protocol");
    }

    @Test
    void aSourceThatNeverRespondsTimesOut() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SourceClient client = new SourceClient(plaintext(silent), "test")) {
            assertThatThrownBy(() -> client.metadata(List.of(), 50)).hasMessageContaining("did not respond in time");
        }
    }

    private static String failureOnReply(String reply) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> {
                try (Socket socket = server.accept()) {
                    var _ = socket.getInputStream().read();
                    socket.getOutputStream().write(reply.getBytes(ISO_8859_1));
                    var _ = socket.getInputStream().readAllBytes();
                } catch (IOException reset) {
                    // The client closes the connection without reading the rest.
                }
            });
            try {
                return "found " + brokers(plaintext(server));
            } catch (SourceFailure failure) {
                return requireNonNull(failure.getMessage());
            }
        }
    }

    private static SourceConfig plaintext(ServerSocket server) {
        return SourceConfig.of("127.0.0.1:" + server.getLocalPort(), Map.of());
    }

    private static int brokers(SourceConfig config) {
        try (SourceClient client = new SourceClient(config, "test")) {
            return client.metadata(List.of(), TIMEOUT_MS).brokers().size();
        }
    }

    private static SourceConfig config(String listener, Map<String, String> properties) {
        return SourceConfig.of("localhost:" + cluster.node(1).ports().get(listener), properties);
    }

    private static Map<String, String> sasl(String mechanism, String user, String password) throws Exception {
        return new HashMap<>(Map.of(
                "security.protocol", "SASL_SSL",
                "sasl.mechanism", mechanism,
                "sasl.username", user,
                "sasl.password", password,
                "ssl.truststore.certificates", TestCa.pem(ca.certificate())));
    }
}
