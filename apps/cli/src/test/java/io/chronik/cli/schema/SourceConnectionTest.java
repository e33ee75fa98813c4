package io.chronik.cli.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.migration.HttpRegistryTransport;
import io.chronik.admin.schema.migration.RegistrySnapshot;
import io.chronik.protocol.Failure;
import io.chronik.schemas.protocol.RegistryRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// The connection to another registry, against a local server that replies with scripted statuses.
class SourceConnectionTest {
    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);

    SourceConnectionTest() throws IOException {
        server.createContext("/", exchange -> {
            received.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            byte[] body = "<html>".getBytes(UTF_8);
            exchange.sendResponseHeaders(Objects.requireNonNullElse(statuses.poll(), 200), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aRateLimitedRequestIsRepeatedWithItsCredentialsAndAnEncodedSubject() {
        statuses.add(429);
        try (HttpRegistryTransport transport =
                transport(authorization("CHRONIK_IMPORT_PASSWORD", "pw", "--user", "ann"))) {
            RegistryRequest request =
                    RegistryRequest.of("GET", "subjects", "a/b ü+", "..").withParameter("p", "&");

            assertThat(transport.send(request).status()).isEqualTo(200);
        }
        assertThat(received).hasSize(2).containsOnly("/base/subjects/a%2Fb%20%C3%BC%2B/%2E%2E?p=%26 Basic YW5uOnB3");
    }

    @Test
    void aRedirectIsNotFollowed() {
        statuses.add(302);
        try (HttpRegistryTransport transport = transport(authorization("CHRONIK_IMPORT_TOKEN", "abc"))) {
            assertThatThrownBy(() -> transport.send(RegistryRequest.of("GET", "subjects")))
                    .hasMessageContaining("redirects to /elsewhere");
        }
        assertThat(received).containsExactly("/base/subjects Bearer abc");
    }

    @Test
    void aWebPageIsNotTakenForAnEmptyRegistry() {
        try (HttpRegistryTransport transport = transport(Optional.empty())) {
            assertThatThrownBy(() -> RegistrySnapshot.read(new RegistryClient(transport)))
                    .hasMessageContaining("GET /subjects is not that of a schema registry");
        }
    }

    @Test
    void misplacedSecretsAreRejectedWithoutBeingRepeated() {
        assertThatThrownBy(() -> new HttpRegistryTransport(
                        url().replace("//", "//ann:hunter2@"), Optional.empty(), Optional.empty(), Duration.ZERO))
                .hasMessageContaining("must not contain credentials")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> authorization("CHRONIK_IMPORT_TOKEN", "hunter2\nx"))
                .isInstanceOf(Failure.class)
                .hasMessageNotContaining("hunter2");
    }

    private static Optional<String> authorization(String variable, String value, String... args) {
        return CommandLine.populateCommand(new SourceOptions(), args).authorization(Map.of(variable, value));
    }

    private HttpRegistryTransport transport(Optional<String> authorization) {
        return new HttpRegistryTransport(url(), authorization, Optional.empty(), Duration.ofMinutes(1));
    }

    private String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/base/";
    }
}
