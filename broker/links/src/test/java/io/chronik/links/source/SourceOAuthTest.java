package io.chronik.links.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.chronik.security.SecurityFeature;
import io.chronik.server.Node;
import io.chronik.server.TestCluster;
import io.chronik.server.feature.Features;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/// The source is a real node that accepts the tokens of an issuer in this test.
@ResourceLock(Resources.SYSTEM_PROPERTIES)
class SourceOAuthTest {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final int ED25519_KEY_BYTES = 32;

    private final HttpServer issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String url = "http://127.0.0.1:" + issuer.getAddress().getPort();

    @TempDir
    Path directory;

    SourceOAuthTest() throws IOException {}

    @AfterEach
    void stop() {
        issuer.stop(0);
        System.clearProperty(ALLOWED_URLS);
    }

    @Test
    void clientCredentialsAuthenticateOnceTheNodeAllowsTheTokenEndpoint() throws Exception {
        serveTokens();
        TestCluster cluster = TestCluster.unstarted(
                directory,
                1,
                "listeners=SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms=OAUTHBEARER",
                "sasl.oauthbearer.jwks.endpoint.url=" + url + "/keys",
                "sasl.oauthbearer.expected.issuer=test",
                "sasl.oauthbearer.expected.audience=kafka");
        try (cluster) {
            cluster.start(1, Features.of(List.of(new SecurityFeature())));
            Node node = cluster.node(1);
            assertThatThrownBy(() -> brokers(node, "right-secret")).hasMessageContaining(ALLOWED_URLS);

            System.setProperty(ALLOWED_URLS, url + "/token," + url + "/keys");

            assertThat(brokers(node, "right-secret")).isOne();
            assertThatThrownBy(() -> brokers(node, "wrong-secret"))
                    .isInstanceOf(SourceFailure.class)
                    .hasMessageContaining("401")
                    .hasMessageNotContaining("wrong-secret");
        }
    }

    private int brokers(Node node, String secret) {
        SourceConfig config = SourceConfig.of(
                "127.0.0.1:" + node.ports().get("SASL_PLAINTEXT"),
                Map.of(
                        "security.protocol", "SASL_PLAINTEXT",
                        "sasl.mechanism", "OAUTHBEARER",
                        "sasl.oauthbearer.token.endpoint.url", url + "/token",
                        "sasl.oauthbearer.client.credentials.client.id", "link",
                        "sasl.oauthbearer.client.credentials.client.secret", secret));
        try (SourceClient client = new SourceClient(config, "test")) {
            return client.metadata(List.of(), 60_000).brokers().size();
        }
    }

    private void serveTokens() throws GeneralSecurityException {
        KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        byte[] encoded = keys.getPublic().getEncoded();
        String publicKey = base64(Arrays.copyOfRange(encoded, encoded.length - ED25519_KEY_BYTES, encoded.length));
        long now = Instant.now().getEpochSecond();
        String claims = "{\"iss\":\"test\",\"aud\":\"kafka\",\"sub\":\"link\",\"iat\":%d,\"exp\":%d}"
                .formatted(now, now + 3_600);
        String signed = base64("{\"alg\":\"EdDSA\"}".getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(keys.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        String token = "{\"access_token\":\"" + signed + "." + base64(signature.sign()) + "\"}";
        String expected = "Basic " + Base64.getEncoder().encodeToString("link:right-secret".getBytes(UTF_8));
        issuer.createContext("/token", exchange -> {
            if (expected.equals(exchange.getRequestHeaders().getFirst("Authorization"))) respond(exchange, 200, token);
            else respond(exchange, 401, "{\"error\":\"invalid_client\"}");
        });
        issuer.createContext(
                "/keys",
                exchange -> respond(
                        exchange,
                        200,
                        "{\"keys\":[{\"kty\":\"OKP\",\"crv\":\"Ed25519\",\"x\":\"" + publicKey + "\"}]}"));
        issuer.start();
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
