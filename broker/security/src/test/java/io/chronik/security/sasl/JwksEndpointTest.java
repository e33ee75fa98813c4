package io.chronik.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.chronik.tls.InvalidKeysException;
import io.chronik.tls.TestCa;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A JWKS endpoint with a certificate from a private CA.
class JwksEndpointTest {
    private static final byte[] KEYS = "{\"keys\":[]}".getBytes(StandardCharsets.UTF_8);
    private static final String SUITE = "TLS_AES_128_GCM_SHA256";

    private final TestCa authority = new TestCa();
    private final HttpsServer issuer =
            HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, String> options = new HashMap<>();

    @TempDir
    Path directory;

    JwksEndpointTest() throws Exception {}

    @AfterEach
    void stop() {
        issuer.stop(0);
    }

    private void serve(boolean needsClientCertificate) throws Exception {
        KeyStore store = authority.issue("CN=issuer").store("JKS", "secret");
        store.setCertificateEntry("authority", authority.certificate());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, "secret".toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        issuer.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = new SSLParameters(new String[] {SUITE});
                parameters.setNeedClientAuth(needsClientCertificate);
                connection.setSSLParameters(parameters);
            }
        });
        issuer.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, KEYS.length);
            exchange.getResponseBody().write(KEYS);
            exchange.close();
        });
        issuer.start();
    }

    private JwksEndpoint address() {
        return new JwksEndpoint(
                URI.create("https://127.0.0.1:" + issuer.getAddress().getPort() + "/keys"), options);
    }

    private void trust(TestCa trusted) throws Exception {
        options.put(
                "ssl.truststore.location",
                trusted.writeStore(directory.resolve("ca.jks"), "JKS", "secret").toString());
    }

    @Test
    void theTruststoreOfTheJaasOptionsIsUsed() throws Exception {
        serve(false);
        trust(new TestCa());
        JwksEndpoint address = address();
        assertThatThrownBy(address::read)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("ssl.truststore.location");

        trust(authority);
        assertThat(address.read()).isEqualTo(KEYS);
    }

    @Test
    @Tag("slow")
    void theKeystoreAndTheCipherSuitesAreUsed() throws Exception {
        serve(true);
        trust(authority);
        assertThatThrownBy(address()::read).isInstanceOf(IOException.class);

        options.put(
                "ssl.keystore.location",
                authority
                        .issue("CN=node")
                        .writePem(directory.resolve("node.pem"))
                        .toString());
        assertThat(address().read()).isEqualTo(KEYS);

        options.put("ssl.cipher.suites", "TLS_AES_256_GCM_SHA384");
        assertThatThrownBy(address()::read).isInstanceOf(IOException.class);
    }

    @Test
    void aMissingTruststoreIsFoundBeforeTheFirstToken() throws Exception {
        serve(false);
        options.put("ssl.truststore.location", directory.resolve("none").toString());
        assertThatThrownBy(address()::checkFiles)
                .isInstanceOf(InvalidKeysException.class)
                .hasMessageContainingAll("OAUTHBEARER", "ssl.truststore.location: there is no file");
    }
}
