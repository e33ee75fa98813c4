package io.chronik.iceberg.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.rest.RESTCatalog;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SigV4Test {
    @ParameterizedTest
    @CsvSource({"rest.auth.type,sigv4", "rest.sigv4-enabled,true"})
    void aCatalogCanVerifyWhatItReceives(String name, String value) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        List<String> verified = new CopyOnWriteArrayList<>();
        server.createContext("/", exchange -> {
            try (exchange) {
                if (isSigned(exchange)) verified.add(exchange.getRequestMethod());
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write("{\"overrides\":{\"prefix\":\"arn%3Ab\"},\"namespace\":[\"n\"]}".getBytes(UTF_8));
            } catch (GeneralSecurityException e) {
                throw new IOException(e);
            }
        });
        server.start();
        Map<String, String> properties = new HashMap<>(Map.of(
                name,
                value,
                "uri",
                "http://127.0.0.1:" + server.getAddress().getPort(),
                "warehouse",
                "1:a/b",
                "io-impl",
                "org.apache.iceberg.inmemory.InMemoryFileIO",
                "rest.signing-region",
                "eu-west-1",
                "rest.signing-name",
                "glue",
                "rest.access-key-id",
                "id",
                "rest.secret-access-key",
                "secret",
                "rest.session-token",
                "session"));
        try (var catalog = new RESTCatalog()) {
            CatalogSettings.useOwnSigner(properties);
            catalog.initialize("glue", properties);
            catalog.createNamespace(Namespace.of("é"));
        } finally {
            server.stop(0);
        }
        assertThat(verified).containsExactly("GET", "POST");
    }

    /// By AWS's description of the algorithm, without the SDK.
    private static boolean isSigned(HttpExchange exchange) throws IOException, GeneralSecurityException {
        var headers = exchange.getRequestHeaders();
        String time = headers.getFirst("x-amz-date");
        String body = sha256(exchange.getRequestBody().readAllBytes());
        String canonical = String.join(
                "\n",
                exchange.getRequestMethod(),
                exchange.getRequestURI().getRawPath().replace("%", "%25"),
                Objects.toString(exchange.getRequestURI().getRawQuery(), ""),
                "host:" + headers.getFirst("host"),
                "x-amz-content-sha256:" + body,
                "x-amz-date:" + time,
                "x-amz-security-token:session",
                "",
                "host;x-amz-content-sha256;x-amz-date;x-amz-security-token",
                body);
        List<String> parts = new ArrayList<>(List.of(time.substring(0, 8), "eu-west-1", "glue", "aws4_request"));
        parts.add(String.join(
                "\n", "AWS4-HMAC-SHA256", time, String.join("/", parts), sha256(canonical.getBytes(UTF_8))));
        byte[] key = "AWS4secret".getBytes(UTF_8);
        for (String part : parts) {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            key = mac.doFinal(part.getBytes(UTF_8));
        }
        return headers.getFirst("Authorization")
                .endsWith("Signature=" + HexFormat.of().formatHex(key));
    }

    private static String sha256(byte[] bytes) throws GeneralSecurityException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }
}
