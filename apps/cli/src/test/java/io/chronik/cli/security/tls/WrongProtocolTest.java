package io.chronik.cli.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.cli.Chronik;
import io.chronik.server.TestCluster;
import io.chronik.tls.Pem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A command with another `security.protocol` than the listener says so without waiting for its timeout, which is
/// longer here than that of the test.
@Tag("slow")
class WrongProtocolTest {
    private static final Duration LIFE = Duration.ofDays(1);

    @TempDir
    static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private static CertificateAuthority authority;

    @BeforeAll
    static void start() throws IOException {
        authority = CertificateAuthority.make("c", Instant.now());
        KeyPair keys = CertificateSigner.newKeys();
        var chain = authority.sign(
                new SigningRequest(keys.getPublic(), List.of()), 1, List.of("127.0.0.1"), Instant.now(), LIFE);
        cluster = new TestCluster(
                directory,
                1,
                "listeners=PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0,"
                        + "SASL_SSL://127.0.0.1:0,MUTUAL://127.0.0.1:0",
                "listener.security.protocol.map=MUTUAL:SSL",
                "listener.name.mutual.ssl.client.auth=required",
                "ssl.keystore.location=" + write("node.pem", Pems.text(keys.getPrivate(), chain)),
                "ssl.truststore.location=" + write("ca.pem", Pem.text(authority.trusted())));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    /// What `topic list` writes to stderr.
    private static String complaint(String listener, String protocol, String... more) {
        List<String> properties = new ArrayList<>(List.of(more));
        properties.add("security.protocol=" + protocol);
        properties.addAll(List.of("ssl.truststore.type=PEM", "ssl.truststore.location=" + directory.resolve("ca.pem")));
        List<String> args = new ArrayList<>(List.of("topic", "list", "--timeout", "600"));
        args.addAll(List.of("-b", "127.0.0.1:" + cluster.node(1).ports().get(listener)));
        for (String property : properties) args.addAll(List.of("-X", property));
        StringWriter err = new StringWriter();
        int exitCode = Chronik.commandLine("topic")
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err))
                .execute(args.toArray(String[]::new));
        assertThat(exitCode).isEqualTo(err.toString().isEmpty() ? 0 : 1);
        return err.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SSL            | PLAINTEXT      | requires TLS
        MUTUAL         | PLAINTEXT      | requires TLS
        SASL_SSL       | SASL_PLAINTEXT | requires TLS
        PLAINTEXT      | SSL            | does not use TLS
        SASL_PLAINTEXT | SASL_SSL       | does not use TLS
        SASL_PLAINTEXT | PLAINTEXT      | requires SASL authentication (SCRAM-SHA-256, SCRAM-SHA-512); set security.protocol=SASL_PLAINTEXT
        SASL_SSL       | SSL            | set security.protocol=SASL_SSL
        """)
    void theMismatchIsNamed(String listener, String protocol, String message) {
        assertThat(complaint(listener, protocol))
                .contains(message, "127.0.0.1:" + cluster.node(1).ports().get(listener));
    }

    @Test
    void theRightProtocolPasses() {
        assertThat(complaint("PLAINTEXT", "PLAINTEXT")).isEmpty();
        assertThat(complaint("SSL", "SSL")).isEmpty();
    }

    @Test
    void theClientsKeyMayBeInOpenSslsTraditionalFormat() throws IOException {
        // Given
        CertificateAuthority.Identity ann = authority.client("ann", Instant.now(), LIFE);
        var sec1 = new org.bouncycastle.asn1.sec.ECPrivateKey(
                256, ((ECPrivateKey) ann.key()).getS(), SECObjectIdentifiers.secp256r1);
        StringWriter key = new StringWriter();
        try (PemWriter writer = new PemWriter(key)) {
            writer.writeObject(new PemObject("EC PRIVATE KEY", sec1.getEncoded()));
        }
        Path file = write("ann.pem", Pem.text(ann.chain()) + key);

        // Then
        assertThat(complaint("MUTUAL", "SSL", "ssl.keystore.type=PEM", "ssl.keystore.location=" + file))
                .isEmpty();
    }
}
