package io.chronik.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.NoLeaks;
import io.chronik.net.tls.Encryption;
import io.chronik.tls.TestCa.Identity;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What is negotiated with each configuration, found by handshakes in memory.
@Tag("slow")
@ExtendWith(NoLeaks.class)
class TlsOptionsTest {
    private static final String AES_128 = "TLS_AES_128_GCM_SHA256";
    private static final String AES_256 = "TLS_AES_256_GCM_SHA384";
    private static final String CHACHA = "TLS_CHACHA20_POLY1305_SHA256";
    private static final String OLD_128 = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
    private static final String OLD_256 = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
    private static final String OLD_RSA = "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";
    private static final List<String> TRIED = List.of(AES_128, AES_256, CHACHA, OLD_128, OLD_256, OLD_RSA);

    private final TestCa authority = new TestCa();
    private final KeyMaterial keys = authority.node("one", 1);

    @TempDir
    Path directory;

    TlsOptionsTest() throws Exception {}

    private static NodeSettings settings(String... pairs) {
        Map<String, String> set = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) set.put(pairs[i], pairs[i + 1]);
        return new NodeSettings(new KafkaConfigCatalog(), set);
    }

    private static SslContext server(KeyMaterial own, String... settings) throws InvalidKeysException {
        return TlsOptions.of(settings(settings), "C", SecurityProtocol.SSL).server(own);
    }

    private KeyMaterial material(Identity... identities) {
        List<KeyEntry> entries = new ArrayList<>();
        for (Identity one : identities) entries.add(new KeyEntry(one.keys().getPrivate(), List.of(one.certificate())));
        return new KeyMaterial(entries, List.of(authority.certificate()));
    }

    private SSLEngine client(KeyMaterial own, String... suites) throws Exception {
        SSLEngine engine = SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .endpointIdentificationAlgorithm(null)
                .trustManager(authority.certificate())
                .keyManager(own.key(), own.chain().toArray(X509Certificate[]::new))
                .build()
                .newEngine(ByteBufAllocator.DEFAULT);
        if (suites.length > 0) engine.setEnabledCipherSuites(suites);
        return engine;
    }

    /// The server's session; empty when the handshake fails.
    private static Optional<SSLSession> handshake(SslContext context, SSLEngine engine) {
        SslHandler accepting = context.newHandler(ByteBufAllocator.DEFAULT);
        try {
            Handshakes.run(new SslHandler(engine), accepting);
        } catch (DecoderException rejected) {
            return Optional.empty();
        }
        return accepting.handshakeFuture().isSuccess()
                ? Optional.of(accepting.engine().getSession())
                : Optional.empty();
    }

    private List<String> accepted(SslContext server) throws Exception {
        List<String> accepted = new ArrayList<>();
        for (String suite : TRIED) if (handshake(server, client(keys, suite)).isPresent()) accepted.add(suite);
        return accepted;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                AES_256,
                OLD_256,
                AES_256 + "," + OLD_128,
                AES_128 + "," + AES_256 + "," + CHACHA,
                AES_128 + "," + AES_256 + "," + CHACHA + "," + OLD_256
            })
    void onlyTheNamedSuitesAreNegotiated(String named) throws Exception {
        assertThat(accepted(server(keys, "ssl.cipher.suites", named))).containsExactly(named.split(",", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TLS_DHE_RSA_WITH_AES_256_GCM_SHA384," + OLD_256,
                "SSL_RSA_WITH_3DES_EDE_CBC_SHA, " + OLD_256 + ",TLS_EMPTY_RENEGOTIATION_INFO_SCSV",
                "ECDHE-ECDSA-AES256-GCM-SHA384"
            })
    void listsWithOldSuitesOrOpenSslNamesWork(String named) throws Exception {
        assertThat(accepted(server(keys, "ssl.cipher.suites", named))).containsExactly(OLD_256);
    }

    @Test
    void everyDefaultSuiteHasForwardSecrecy() throws Exception {
        for (String provider : List.of("SunJSSE", "BoringSSL")) {
            SslContext server = server(keys, "ssl.provider", provider);
            assertThat(server.newEngine(ByteBufAllocator.DEFAULT).getEnabledCipherSuites())
                    .isNotEmpty()
                    .allMatch(suite -> !suite.contains("_WITH_") || suite.contains("DHE_"));
            assertThat(accepted(server)).containsExactly(AES_128, AES_256, CHACHA, OLD_128, OLD_256);
        }
    }

    @Test
    void versionsThatTheJdkDisablesAreLeftOut() throws Exception {
        SslContext server = server(keys, "ssl.enabled.protocols", "TLSv1.2,TLSv1.1,TLSv1");
        assertThat(server.newEngine(ByteBufAllocator.DEFAULT).getEnabledProtocols())
                .doesNotContain("TLSv1.1", "TLSv1");
        assertThat(accepted(server)).containsExactly(OLD_128, OLD_256);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        TLSv1.1 | ''                                    | ssl.enabled.protocols: this JDK does not permit TLSv1.1
        TLSv1.2 | TLS_AES_256_GCM_SHA384                | ssl.cipher.suites has no suite for TLSv1.2
        TLSv1.2 | TLS_AES_512                           | TLS_AES_512 is not a cipher suite
        TLSv1.2 | SSL_RSA_WITH_NULL_MD5                 | this JDK does not permit SSL_RSA_WITH_NULL_MD5
        TLSv1.2 | TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 | has a key of type EC, and no enabled cipher suite works
        """)
    void settingsThatNoClientCouldUseAreRejected(String protocols, String suites, String message) {
        assertThatThrownBy(() -> server(keys, "ssl.enabled.protocols", protocols, "ssl.cipher.suites", suites))
                .isInstanceOf(InvalidKeysException.class)
                .hasMessageContaining(message);
    }

    @Test
    void suitesApplyInBothDirectionsBetweenNodes() throws Exception {
        // Given
        InterNodeTls nodes =
                new InterNodeTls(settings("listener.name.controller.ssl.cipher.suites", CHACHA), "CONTROLLER");

        // When
        nodes.use(keys, Encryption.Mode.REQUIRED, true);

        // Then
        assertThat(accepted(nodes.context())).containsExactly(CHACHA);
        for (SSLEngine outgoing :
                List.of(nodes.checkingEngine(), nodes.clientContext().newEngine(ByteBufAllocator.DEFAULT)))
            assertThat(handshake(server(keys), outgoing).map(SSLSession::getCipherSuite))
                    .contains(CHACHA);
    }

    @Test
    void suitesApplyToTheCertificateThatTheClusterIssued() throws Exception {
        // Given
        Path tls = directory.resolve(ClusterTls.DIRECTORY);
        String request = CertificateRequest.of(
                NodeKey.make(tls.resolve(ClusterTls.KEY)),
                NodeKey.generate().getPublic(),
                new NodeUri("one", 1),
                List.of("localhost"));
        Files.writeString(tls.resolve(ClusterTls.CERTIFICATE), authority.sign(request));
        Files.writeString(tls.resolve(ClusterTls.AUTHORITIES), TestCa.pem(authority.certificate()));
        Files.writeString(tls.resolve(ClusterTls.SECURITY), "required");
        NodeSettings settings = settings("ssl.cipher.suites", AES_256, "listener.name.http.ssl.cipher.suites", OLD_128);
        ClusterTls cluster = new ClusterTls(directory, 1, new InterNodeTls());
        Encryption clients = cluster.ofListener(settings, "PLAINTEXT");
        HttpTls http = HttpTls.following(cluster, settings);
        cluster.addKeyConsumer(http);

        // When
        cluster.restore();

        // Then
        assertThat(accepted(clients.context())).containsExactly(AES_256);
        assertThat(accepted(http.context())).containsExactly(OLD_128);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "RSASSA-PSS", "secp384r1", "secp521r1", "Ed25519", "Ed448"})
    void everyKeyTypeWorksForServersAndForClients(String algorithm) throws Exception {
        // Given
        KeyMaterial other = material(authority.issue("CN=other", algorithm));

        // Then
        assertThat(handshake(server(other), client(keys))).isPresent();
        assertThat(handshake(server(keys, "ssl.client.auth", "required"), client(other))
                        .orElseThrow()
                        .getPeerPrincipal()
                        .getName())
                .isEqualTo("CN=other");
    }

    @Test
    void aKeystoreWithSeveralKeyTypesServesClientsOfEach() throws Exception {
        KeyMaterial both = material(authority.issue("CN=rsa", "RSA"), authority.issue("CN=ec"));
        assertThat(accepted(server(both))).isEqualTo(TRIED);
    }

    @Test
    void boringSslIsUsedUnlessTheConfigurationNeedsTheJdk() throws Exception {
        assumeTrue(OpenSsl.isAvailable());
        assertThat(server(keys)).isInstanceOf(OpenSslContext.class);
        assertThat(server(keys, "ssl.cipher.suites", OLD_256)).isInstanceOf(OpenSslContext.class);
        assertThat(server(keys, "ssl.client.auth", "required", "ssl.provider", "BoringSSL"))
                .isInstanceOf(OpenSslContext.class);
        assertThat(server(keys, "ssl.provider", "SunJSSE")).isNotInstanceOf(OpenSslContext.class);

        CipherPolicy withDhe = new CipherPolicy(
                List.of("TLSv1.2"), List.of(OLD_RSA, "TLS_DHE_RSA_WITH_AES_256_GCM_SHA384"), List.of());
        assertThat(BoringSsl.obstacle(withDhe, true, keys, new Properties())).isPresent();
        assertThat(BoringSsl.obstacle(withDhe, false, keys, new Properties())).isEmpty();
        Properties system = new Properties();
        system.setProperty("jdk.tls.namedGroups", "secp384r1");
        assertThat(BoringSsl.obstacle(withDhe, false, keys, system)).isPresent();
    }
}
