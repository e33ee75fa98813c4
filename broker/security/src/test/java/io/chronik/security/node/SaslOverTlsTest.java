package io.chronik.security.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.server.TestCluster;
import io.chronik.tls.TestCa;
import io.chronik.tls.TestCa.Identity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// SASL_SSL with Kafka's Java client: the mechanisms are those that are offered when nobody chooses any.
@Tag("slow")
class SaslOverTlsTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule";

    @TempDir
    Path directory;

    @Test
    void plainAndScramWork() throws Exception {
        // Given
        TestCa authority = new TestCa();
        Identity own = authority.issue("CN=node");
        Path keys = Files.writeString(directory.resolve("node.pem"), own.keyPem() + own.chainPem());
        TestCluster cluster = new TestCluster(
                directory,
                1,
                "listeners=SASL_SSL://127.0.0.1:0",
                "ssl.keystore.type=PEM",
                "ssl.keystore.location=" + keys,
                "listener.name.sasl_ssl.plain.sasl.jaas.config=" + PLAIN + " required user_admin=\"admin-secret\";");
        try (cluster) {
            Map<String, Object> client = new HashMap<>();
            client.put(
                    "bootstrap.servers", "localhost:" + cluster.node(1).ports().get("SASL_SSL"));
            client.put("security.protocol", "SASL_SSL");
            client.put("ssl.truststore.type", "PEM");
            client.put("ssl.truststore.certificates", TestCa.pem(authority.certificate()));

            // Then
            try (Admin admin = Admin.create(as(client, "PLAIN", PLAIN, "admin", "admin-secret"))) {
                admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                                "alice", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), "secret")))
                        .all()
                        .get();
            }
            assertThat(nodesSeen(as(client, "SCRAM-SHA-512", SCRAM, "alice", "secret")))
                    .isOne();
            assertThat(nodesSeen(as(client, "PLAIN", PLAIN, "alice", "secret"))).isOne();
            assertThatThrownBy(() -> nodesSeen(as(client, "PLAIN", PLAIN, "alice", "wrong")))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    private static int nodesSeen(Map<String, Object> client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            return admin.describeCluster().nodes().get().size();
        }
    }

    private static Map<String, Object> as(
            Map<String, Object> client, String mechanism, String module, String user, String password) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("sasl.mechanism", mechanism);
        settings.put(
                "sasl.jaas.config", "%s required username=\"%s\" password=\"%s\";".formatted(module, user, password));
        return settings;
    }
}
