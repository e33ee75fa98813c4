package io.chronik.host.config.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.config.sasl.JaasEntry;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Settings of older releases and of images that have a counterpart.
class TranslatedSettingsTest {
    @Test
    void bitnamisUsersAuthenticateWithPlain() throws JaasEntry.Malformed {
        // When
        NodeConfig config = load(Map.of(
                "KAFKA_CFG_LISTENERS", "CLIENT://:9092",
                "KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP", "CLIENT:SASL_PLAINTEXT",
                "KAFKA_CLIENT_USERS", "ann,bob@example",
                "KAFKA_CLIENT_PASSWORDS", "tulips,a\"b\\c"));

        // Then
        String jaas = config.settings().set().getOrDefault("listener.name.client.plain.sasl.jaas.config", "");
        assertThat(JaasEntry.parse(jaas).options())
                .isEqualTo(Map.of("user_ann", "tulips", "user_bob@example", "a\"b\\c"));
        assertThat(config.settings().list("sasl.enabled.mechanisms")).contains("PLAIN");
        assertThat(config.notices()).noneMatch(line -> line.contains("tulips"));
    }

    @Test
    void aUserWithoutAPasswordStopsTheStart() {
        Map<String, String> environment = Map.of("KAFKA_CLIENT_USERS", "ann,bob", "KAFKA_CLIENT_PASSWORDS", "tulips");
        assertThatThrownBy(() -> load(environment, "listeners=SASL_PLAINTEXT://:9092"))
                .hasMessageContaining("one password for each user")
                .hasMessageNotContaining("tulips");
    }

    @Test
    void bitnamisClientAuthenticationIsEnforced() {
        NodeSettings settings = load(Map.of(
                        "KAFKA_TLS_CLIENT_AUTH", "required", "KAFKA_TLS_PLAINTEXT_CLIENT_AUTH", "requested"))
                .settings();
        assertThat(settings.text("ssl.client.auth")).contains("required");
        assertThat(settings.ofListener("PLAINTEXT").text("ssl.client.auth")).contains("requested");
    }

    @Test
    void theAuthorizerOfZooKeeperClustersEnablesAcls() {
        assertThat(load(Map.of(), "authorizer.class.name=kafka.security.authorizer.AclAuthorizer")
                        .settings()
                        .text("authorizer.class.name"))
                .contains("org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    }

    @Test
    void kafkasHeartbeatIntervalBringsKafkasSessionTimeout() {
        assertThat(load(Map.of(), "broker.heartbeat.interval.ms=2000").cluster().sessionTimeoutMs())
                .isEqualTo(9_000);
    }

    @Test
    void aGeneratedBrokerIdDoesNotReplaceTheNodeId() {
        assertThat(load(Map.of(), "node.id=7", "broker.id=-1").nodeId()).isEqualTo(7);
    }

    private static NodeConfig load(Map<String, String> environment, String... settings) {
        return new NodeConfigLoader(new KafkaConfigCatalog())
                .load(null, environment, List.of(settings), StartFlags.NONE);
    }

    @Test
    void anExplicitReplicaFetchSizeAlsoAppliesOutsideTheIsr() {
        var explicit = load(Map.of(), "replica.fetch.max.bytes=1048576").cluster();
        assertThat(explicit.replication().catchUpFetchMaxBytes()).isEqualTo(1 << 20);
        assertThat(load(Map.of()).cluster().replication().catchUpFetchMaxBytes())
                .isEqualTo(4 << 20);
    }
}
