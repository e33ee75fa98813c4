package io.chronik.security.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.startup.StartFailure;
import io.chronik.server.TestCluster;
import io.chronik.tls.TestCa;
import io.chronik.tls.TestCa.Identity;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Kafka's Java clients use a node over TLS, with keys in each form that Kafka's settings know.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class EncryptedNodeTest {
    private static final int RECORDS = 60;
    private static final int RECORD_BYTES = 100_000;

    @SuppressWarnings("NullAway.Init")
    private TestCa authority;

    @SuppressWarnings("NullAway.Init")
    private Identity own;

    @SuppressWarnings("NullAway.Init")
    private TestCluster cluster;

    @TempDir
    Path directory;

    @BeforeEach
    void makeCertificates() throws Exception {
        authority = new TestCa();
        own = authority.issue("CN=node");
    }

    @AfterEach
    void close() {
        if (cluster != null) cluster.close();
    }

    private void start(String... settings) {
        cluster = TestCluster.unstarted(
                directory, 1, "log.dirs=" + directory.resolve("data"), "listeners=SSL://127.0.0.1:0");
        cluster.set(settings).start();
    }

    private Map<String, Object> client() throws Exception {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", "localhost:" + cluster.node(1).ports().get("SSL"));
        settings.put("security.protocol", "SSL");
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.certificates", TestCa.pem(authority.certificate()));
        return settings;
    }

    /// More than fits into a socket's buffer, so that the answer is sent in pieces.
    private void assertRecordsComeBackAsSent(Map<String, Object> client) {
        byte[] value = new byte[RECORD_BYTES];
        new Random(1).nextBytes(value);
        try (var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                var _ = producer.send(new ProducerRecord<>("records", 0, null, value));
            }
            producer.flush();
        }
        Map<String, Object> reader = new HashMap<>(client);
        reader.put("max.partition.fetch.bytes", RECORDS * RECORD_BYTES);
        int seen = 0;
        try (var consumer = new KafkaConsumer<>(reader, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            TopicPartition partition = new TopicPartition("records", 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            while (seen < RECORDS) {
                for (var record : consumer.poll(Duration.ofSeconds(10))) {
                    assertThat(record.value()).isEqualTo(value);
                    seen++;
                }
            }
        }
        assertThat(seen).isEqualTo(RECORDS);
    }

    @Test
    void keysInPemFilesOfTheirOwnWithThePasswordInAFile() throws Exception {
        // Given
        Path chain = Files.writeString(directory.resolve("chain.pem"), own.chainPem());
        Path key = Files.writeString(directory.resolve("key.pem"), own.keyPem("it's secret"));
        Path password = Files.writeString(directory.resolve("password"), "it's secret\n");

        // When
        start(
                "ssl.keystore.location=" + chain,
                "chronik.ssl.key.location=" + key,
                "chronik.ssl.password.file=" + password);

        // Then
        assertRecordsComeBackAsSent(client());
    }

    @Test
    void keysInStoresOfTheListenerAndClientsWithCertificates() throws Exception {
        // Given
        Path store = own.writeStore(directory.resolve("node.p12"), "PKCS12", "secret");
        Path trusted = authority.writeStore(directory.resolve("trusted.jks"), "JKS", "secret");
        Identity alice = authority.issue(
                "CN=alice",
                "RSA",
                own.certificate().getNotBefore().toInstant(),
                own.certificate().getNotAfter().toInstant());

        // When
        start(
                "listener.name.ssl.ssl.keystore.location=" + store,
                "listener.name.ssl.ssl.keystore.password=secret",
                "listener.name.ssl.ssl.keystore.type=PKCS12",
                "ssl.truststore.location=" + trusted,
                "ssl.truststore.password=secret",
                "ssl.client.auth=required");

        // Then
        Map<String, Object> client = client();
        client.put("ssl.keystore.type", "PEM");
        client.put("ssl.keystore.key", alice.keyPem());
        client.put("ssl.keystore.certificate.chain", alice.chainPem());
        assertRecordsComeBackAsSent(client);
    }

    @Test
    void aBadKeyStopsTheStartBeforeAnythingIsWritten() throws Exception {
        // Given
        Path withoutKey = Files.writeString(directory.resolve("chain.pem"), own.chainPem());

        // Then
        assertThatThrownBy(() -> start("ssl.keystore.location=" + withoutKey))
                .isInstanceOf(StartFailure.class)
                .hasMessageContainingAll("ssl.keystore.location has no private key", "listener SSL");
        assertThatThrownBy(() -> start(
                        "ssl.keystore.location=" + own.writePem(directory.resolve("node.pem")),
                        "listener.name.ssl.ssl.principal.mapping.rules=CN"))
                .hasMessageContaining("ssl.principal.mapping.rules");
        assertThat(directory.resolve("data")).doesNotExist();
    }

    @Test
    void httpIsServedOverTls() throws Exception {
        // Given
        start(
                "chronik.http.listener=https://127.0.0.1:0",
                "ssl.keystore.location=" + own.writePem(directory.resolve("node.pem")));

        // When
        int port = cluster.node(1).httpAddress().orElseThrow().port();
        try (SSLSocket socket = authority.connect(port, null)) {
            socket.getOutputStream().write("GET /metrics HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            // Then
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .startsWith("HTTP/1.1 200")
                    .contains("chronik_certificate_days_left{shown_by=\"SSL\"} 0.99");
        }
    }
}
