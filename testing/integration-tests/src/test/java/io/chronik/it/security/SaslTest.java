package io.chronik.it.security;

import static io.chronik.it.security.SaslNode.plain;
import static io.chronik.it.security.SaslNode.scram;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.it.node.Clients;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The official Java clients authenticate with each SASL mechanism, to a node that is configured as in Kafka's
/// documentation.
@Tag("node")
@Isolated("measures time")
class SaslTest {
    @SuppressWarnings("NullAway.Init")
    private static SaslNode node;

    @BeforeAll
    static void start() throws IOException {
        node = new SaslNode(2_000);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void produceAndConsume(Object[] login) {
        String topic = "sasl-" + System.nanoTime();
        try (Admin admin = Clients.admin(node, login);
                KafkaProducer<String, String> producer = Clients.producer(node, login);
                KafkaConsumer<String, String> consumer = Clients.consumer(node, login)) {
            Clients.get(admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                    .all());
            Clients.get(producer.send(new ProducerRecord<>(topic, "value")));
            Clients.readAll(
                    consumer, topic, record -> assertThat(record.value()).isEqualTo("value"));
            assertThat(consumer.position(new TopicPartition(topic, 0))).isOne();
        }
    }

    @Test
    void plainWithUsersOfTheSettingsAndOfTheMetadata() {
        produceAndConsume(plain("admin", "admin-secret"));
        produceAndConsume(plain("alice", "alice-secret"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512"})
    void usersOfTheMetadata(String mechanism) {
        produceAndConsume(scram(mechanism, "alice", "alice-secret", ""));
    }

    @Test
    void delegationTokens() {
        try (Admin admin = Clients.admin(node, scram("SCRAM-SHA-512", "alice", "alice-secret", ""))) {
            DelegationToken token = Clients.get(admin.createDelegationToken().delegationToken());
            produceAndConsume(
                    scram("SCRAM-SHA-256", token.tokenInfo().tokenId(), token.hmacAsBase64String(), " tokenauth=true"));
        }
    }

    @Test
    void tokensOfAnIssuer() {
        TokenCallbackHandler.next = () -> node.tokens().of("alice", 600);
        produceAndConsume(SaslNode.bearer());
    }

    @Test
    void aRefusalReachesTheClientAsKafkasError() throws IOException {
        for (Object[] login : List.of(
                plain("admin", "wrong-secret"),
                plain("nobody", "wrong-secret"),
                scram("SCRAM-SHA-256", "alice", "wrong-secret", ""),
                scram("SCRAM-SHA-512", "nobody", "wrong-secret", "")))
            assertThatThrownBy(() -> describe(login)).isInstanceOf(SaslAuthenticationException.class);
        TokenCallbackHandler.next = () -> new Tokens().of("alice", 600);
        assertThatThrownBy(() -> describe(SaslNode.bearer()))
                .isInstanceOf(SaslAuthenticationException.class)
                .hasMessageContaining("invalid_token");
        assertThat(Files.readString(node.process().logFile()))
                .contains("authentication failed")
                .doesNotContain("wrong-secret")
                .doesNotContain("admin-secret");
    }

    private static void describe(Object[] login) {
        try (Admin admin = Clients.admin(node, login)) {
            Clients.get(admin.describeCluster().nodes());
        }
    }

    /// The client logs in again on the connection that it has, while it produces.
    @Test
    void loginsAreRenewedWhileRecordsFlow() {
        Object[] login = scram("SCRAM-SHA-256", "alice", "alice-secret", "");
        try (KafkaProducer<String, String> producer = Clients.producer(node, login)) {
            long endNs = System.nanoTime() + Duration.ofSeconds(5).toNanos();
            while (System.nanoTime() < endNs) Clients.get(producer.send(new ProducerRecord<>("renewed", "value")));
            assertThat(metric(producer, "successful-reauthentication-total")).isGreaterThanOrEqualTo(2);
            assertThat(metric(producer, "failed-reauthentication-total")).isZero();
        }
    }

    private static double metric(KafkaProducer<?, ?> producer, String name) {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals(name))
                .mapToDouble(metric -> (double) metric.getValue().metricValue())
                .sum();
    }

    @Test
    void aDeletedUserLosesAccessWithinSeconds() {
        try (Admin admin = Clients.admin(node, plain("admin", "admin-secret"))) {
            // Given
            SaslNode.add(admin, ScramMechanism.SCRAM_SHA_512, "mallory", "mallory-secret");
            try (Admin mallory = Clients.admin(node, scram("SCRAM-SHA-512", "mallory", "mallory-secret", ""))) {
                Clients.get(mallory.describeCluster().nodes());

                // When
                Clients.get(admin.alterUserScramCredentials(
                                List.of(new UserScramCredentialDeletion("mallory", ScramMechanism.SCRAM_SHA_512)))
                        .all());

                // Then
                long beganNs = System.nanoTime();
                assertThatThrownBy(() -> {
                            while (true) Clients.get(mallory.describeCluster().nodes());
                        })
                        .isInstanceOf(SaslAuthenticationException.class);
                assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).isLessThan(Duration.ofSeconds(3));
            }
        }
    }
}
