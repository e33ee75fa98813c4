package io.chronik.cli.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.cli.Chronik;
import io.chronik.commands.client.TlsProbe;
import io.chronik.tls.Pem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The error message for each way in which a command's TLS connection can fail: one line that says what to do.
@Tag("slow")
class TlsFailuresTest {
    private static final Duration LIFE = Duration.ofDays(10);

    private final Instant now = Instant.now();
    private final CertificateAuthority authority = CertificateAuthority.make("c", now);

    @TempDir
    private Path directory;

    /// Completes the TLS handshake, and then sends nothing.
    private final class Server implements AutoCloseable {
        private final ServerSocket socket;
        private final AtomicBoolean hangsUpOnNext = new AtomicBoolean();

        Server(Collection<String> hosts, Instant from, boolean asksForCertificate) throws Exception {
            KeyPair keys = CertificateSigner.newKeys();
            X509Certificate own = authority
                    .sign(new SigningRequest(keys.getPublic(), List.of()), 1, hosts, from, LIFE)
                    .getFirst();
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("own", keys.getPrivate(), new char[0], new X509Certificate[] {own});
            store.setCertificateEntry("authority", authority.certificate());
            KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("PKIX");
            keyManagers.init(store, new char[0]);
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers.getKeyManagers(), trust.getTrustManagers(), null);
            SSLServerSocket server = (SSLServerSocket)
                    context.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
            server.setNeedClientAuth(asksForCertificate);
            socket = server;
            Thread.ofPlatform().daemon().start(this::serve);
        }

        private void serve() {
            while (!socket.isClosed()) {
                try (Socket client = socket.accept()) {
                    if (hangsUpOnNext.getAndSet(false)) continue;
                    client.setSoTimeout(5_000);
                    client.getInputStream().transferTo(java.io.OutputStream.nullOutputStream());
                } catch (IOException e) {
                    // The client or this server has closed.
                }
            }
        }

        String address() {
            return "127.0.0.1:" + socket.getLocalPort();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private String complaint(String address, CertificateAuthority trusted, String... more) throws IOException {
        Path authority = Files.writeString(directory.resolve("authority.pem"), Pem.text(trusted.trusted()));
        Path settings = Files.writeString(
                directory.resolve("client.properties"),
                "security.protocol=SSL\nssl.truststore.type=PEM\nssl.truststore.location=" + authority + "\n"
                        + String.join("\n", more));
        StringWriter err = new StringWriter();
        int exitCode = Chronik.commandLine("topic")
                .setErr(new PrintWriter(err))
                .execute("topic", "list", "-b", address, "--timeout", "2", "--command-config", settings.toString());
        assertThat(exitCode).isEqualTo(1);
        assertThat(err.toString().lines()).singleElement().asString().startsWith("chronik: ");
        return err.toString();
    }

    @Test
    void anInvalidNodeCertificateIsExplained() throws Exception {
        try (Server server = new Server(CertificateHosts.all(), now, false)) {
            assertThat(complaint(server.address(), CertificateAuthority.make("c", now)))
                    .contains("is not signed by a CA that this client trusts", "authority.pem");
        }
        try (Server server = new Server(List.of("other.example"), now, false)) {
            assertThat(complaint(server.address(), authority))
                    .contains("does not match the host name that this client connected to", "127.0.0.1");
        }
        try (Server server = new Server(CertificateHosts.all(), now.minus(Duration.ofDays(20)), false)) {
            assertThat(complaint(server.address(), authority))
                    .contains("the node's certificate has expired; rotate it with `chronik security renew`");
        }
    }

    @Test
    void aRenewalStillVerifiesTheCaAndTheHostOfAnExpiredCertificate() throws Exception {
        Instant before = now.minus(Duration.ofDays(20));
        try (Server server = new Server(CertificateHosts.all(), before, false)) {
            assertThat(complaintOfRenewal(server, CertificateAuthority.make("c", now)))
                    .contains("is not signed by a CA that this client trusts");
        }
        try (Server server = new Server(List.of("other.example"), before, false)) {
            assertThat(complaintOfRenewal(server, authority)).contains("does not match the host name");
        }
        try (Server server = new Server(CertificateHosts.all(), now.plus(LIFE), false)) {
            assertThat(complaintOfRenewal(server, authority)).contains("is not valid yet");
        }
    }

    private String complaintOfRenewal(Server server, CertificateAuthority own) throws IOException {
        SecurityDirectory files = SecurityDirectory.in(Files.createTempDirectory(directory, "security"));
        files.save(own);
        StringWriter text = new StringWriter();
        Chronik.commandLine("security")
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute("security", "renew", "-b", server.address(), "-d", files.toString());
        return text.toString();
    }

    @Test
    void aRejectedClientCertificateIsExplained() throws Exception {
        Path foreign = Files.writeString(
                directory.resolve("foreign.pem"),
                CertificateAuthority.make("c", now).client("ann", now, LIFE).pem());
        try (Server server = new Server(CertificateHosts.all(), now, true)) {
            for (String[] settings : new String[][] {{}, {"ssl.keystore.type=PEM", "ssl.keystore.location=" + foreign}})
                assertThat(complaint(server.address(), authority, settings))
                        .contains("the node requires a client certificate signed by a CA that");
        }
    }

    @Test
    void aPlaintextListenerIsReported() throws Exception {
        try (ServerSocket plain = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.ofPlatform().daemon().start(() -> closeAll(plain));
            assertThat(complaint("127.0.0.1:" + plain.getLocalPort(), authority))
                    .contains("127.0.0.1:" + plain.getLocalPort() + " does not use TLS");
        }
    }

    @Test
    void aTlsOnlyListenerIsReported() throws Exception {
        try (Server server = new Server(CertificateHosts.all(), now, false)) {
            StringWriter err = new StringWriter();
            Chronik.commandLine("topic")
                    .setErr(new PrintWriter(err))
                    .execute("topic", "list", "-b", server.address(), "--timeout", "1");
            assertThat(err.toString())
                    .startsWith("chronik: " + server.address() + " requires TLS; set security.protocol");
        }
    }

    /// Behaves like a plaintext node that cannot parse what it received.
    private static void closeAll(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                var _ = client.getInputStream().read();
            } catch (IOException e) {
                // Continue with the next connection.
            }
        }
    }

    @Test
    void aHandshakeShowsTheCertificateWhoeverSignedIt() throws Exception {
        for (boolean asks : new boolean[] {false, true}) {
            try (Server server = new Server(CertificateHosts.all(), now, asks)) {
                assertThat(TlsProbe.certificates("127.0.0.1", server.socket.getLocalPort()))
                        .singleElement()
                        .satisfies(
                                shown -> assertThat(authority.hasSigned(shown)).isTrue());
            }
        }
    }

    @Test
    void aListenerThatHangsUpOnceIsNotTakenForPlaintext() throws Exception {
        try (Server server = new Server(CertificateHosts.all(), now, false)) {
            server.hangsUpOnNext.set(true);

            assertThat(TlsProbe.certificates("127.0.0.1", server.socket.getLocalPort()))
                    .hasSize(1);
        }
    }
}
