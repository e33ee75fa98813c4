package io.chronik.iceberg.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.server.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.rest.ErrorHandlers;
import org.apache.iceberg.rest.HTTPClient;
import org.apache.iceberg.rest.RESTCatalog;
import org.apache.iceberg.rest.auth.AuthConfig;
import org.apache.iceberg.rest.auth.AuthSession;
import org.apache.iceberg.rest.auth.OAuth2Properties;
import org.apache.iceberg.rest.auth.OAuth2Util;
import org.apache.iceberg.rest.responses.ConfigResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Iceberg's Java client, which Trino uses, against a secured node.
@Tag("slow")
class RestCatalogTest {
    @Test
    void aClientLogsInWithOAuth2AndRefreshesItsToken(@TempDir Path directory) throws IOException {
        try (var cluster = new TestCluster(
                directory,
                1,
                "chronik.http.listener=127.0.0.1:{port}",
                "listeners=SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms=PLAIN",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"a&b c\";")) {
            String uri = "http://" + cluster.node(1).httpAddress().orElseThrow() + "/iceberg";

            assertThat(namespaces(uri, "credential", "ann:a&b c")).containsExactly(Namespace.of("chronik"));
            assertThatThrownBy(() -> namespaces(uri, "credential", "ann:wrong")).hasMessageContaining("wrong password");
            assertThatThrownBy(() -> namespaces(uri, "token", "ended")).hasMessageContaining("Not authorized");

            try (var client = HTTPClient.builder(Map.of())
                    .uri(uri)
                    .withAuthSession(AuthSession.EMPTY)
                    .build()) {
                String token = refresh(client, "ended", "ann:a&b c");
                assertThat(namespaces(uri, "token", token)).hasSize(1);
                assertThat(refresh(client, token, "ann:unused")).isEqualTo(token);

                for (String path : List.of("v1/namespaces/chronik/tables/t", "v1/unknown"))
                    assertThatThrownBy(() -> client.delete(
                                    path, ConfigResponse.class, Map.of(), ErrorHandlers.defaultErrorHandler()))
                            .hasMessageContaining("read-only")
                            .hasMessageNotContaining("{");
            }
        }
    }

    private static List<Namespace> namespaces(String uri, String property, String value) throws IOException {
        try (var catalog = new RESTCatalog()) {
            catalog.initialize(
                    "kafka",
                    Map.of("uri", uri, property, value, "io-impl", "org.apache.iceberg.inmemory.InMemoryFileIO"));
            return catalog.listNamespaces();
        }
    }

    private static String refresh(HTTPClient client, String token, String credential) {
        var config = AuthConfig.builder()
                .token(token)
                .tokenType(OAuth2Properties.ACCESS_TOKEN_TYPE)
                .credential(credential)
                .build();
        try (var session = new OAuth2Util.AuthSession(OAuth2Util.authHeaders(token), config)) {
            session.refresh(client);
            return session.token();
        }
    }
}
