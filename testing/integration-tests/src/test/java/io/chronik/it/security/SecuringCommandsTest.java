package io.chronik.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Pages;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `chronik security init` and `finish` secure a running node, and `renew` rotates its certificates.
@Tag("node")
class SecuringCommandsTest {
    private final Path directory = TempDirs.create("chronik-it-securing");
    private final Path files = directory.resolve("security");
    private final NodeProcess node = Nodes.quick(NodeProcess.in(directory));
    private final SecurityCommands commands = new SecurityCommands(files, node);

    @AfterEach
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }

    @Test
    void aClusterIsSecuredAndRenewedWhileClientsWork() throws Exception {
        // Given: a client that came before, and stays
        node.start();
        try (KafkaProducer<String, String> before = Clients.producer(node)) {
            Clients.get(before.send(new ProducerRecord<>("records", "open")));

            // When
            commands.security("init --name kafka.example").expectSuccess();
            String password = SecurityCommands.field(commands.security("user set ann --generate -o json"), "password");
            commands.security("acl add ann all topic:records group:all").expectSuccess();

            // Then: each of the written settings gets in, and who came before is served
            Clients.get(before.send(new ProducerRecord<>("records", "as before")));
            assertThat(SecurityCommands.lines(commands.properties("admin.properties")))
                    .containsExactly("open", "as before");
            assertThat(SecurityCommands.lines(commands.user(password))).containsExactly("open", "as before");
            assertThat(commands.kcat("admin.conf")).contains("topic \"records\"");
            assertThat(commands.security("check").out()).contains("chronik.security is optional");
            assertThat(Pages.get(node.httpAddress(), "/readyz").statusCode()).isEqualTo(200);
            assertThat(encrypted("/readyz")).isEqualTo(200);

            // When
            commands.security("finish").expectSuccess();

            // Then
            assertThat(SecurityCommands.chronik("topic list -b " + node.bootstrap() + " --timeout 1")
                            .err())
                    .contains("requires TLS");
            Command.Result check = commands.security("check").expectSuccess();
            assertThat(check.out()).doesNotContain("OPEN", "ENDING");
            assertThat(Pages.get(node.httpAddress(), "/readyz").body()).contains("https only");
            assertThat(encrypted("/readyz")).isEqualTo(200);
            assertThat(encrypted("/metrics")).as("without a login").isEqualTo(401);
        }

        // When: another authority, and clients that know only the first one
        Properties old =
                commands.user(SecurityCommands.field(commands.security("user set ann --generate -o json"), "password"));
        Path oldAuthority = Files.copy(files.resolve("authority.pem"), directory.resolve("old.pem"));
        old.put("ssl.truststore.location", oldAuthority.toString());
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(old, new StringSerializer(), new StringSerializer())) {
            Clients.get(producer.send(new ProducerRecord<>("records", "encrypted")));
            commands.security("renew --authority").expectSuccess();

            // Then
            Clients.get(producer.send(new ProducerRecord<>("records", "renewed")));
            assertThat(SecurityCommands.lines(old)).contains("renewed");
            assertThat(SecurityCommands.lines(commands.properties("admin.properties")))
                    .contains("renewed");
        }

        // When the first one is left, and the node starts again
        commands.security("renew --retire").expectSuccess();
        node.terminate();
        node.start();

        // Then
        assertThat(SecurityCommands.lines(commands.properties("admin.properties")))
                .hasSize(4);
        assertThat(encrypted("/readyz")).isEqualTo(200);
        assertThat(commands.security("renew").expectSuccess().out()).contains("new certificate, valid until");
    }

    /// The status of a page that was asked for by `https://`.
    private int encrypted(String path) {
        return Pages.getEncrypted(node.httpAddress(), path, files.resolve("authority.pem"))
                .statusCode();
    }

    @Test
    void whatWasBrokenOffIsGoneOnWith() throws IOException {
        // Given: an authority whose command got no further, and a password that the cluster has not heard of
        node.start();
        commands.security("init").expectSuccess();
        String authority = Files.readString(files.resolve("authority.key"));
        for (String lost : List.of("admin.pem", "admin.properties")) Files.delete(files.resolve(lost));

        // When
        String said = commands.security("init").expectSuccess().out();

        // Then
        assertThat(said)
                .contains(
                        "using the existing CA: ",
                        "node 1          has a certificate, valid until",
                        "authenticated successfully");
        assertThat(files.resolve("authority.key")).hasContent(authority);

        // And a directory of another cluster is not taken for this one's
        node.terminate();
        TempDirs.delete(node.dataDir());
        Files.delete(files.resolve("admin.properties"));
        node.start();
        Command.Result other = commands.security("init");
        assertThat(other.exitCode()).isEqualTo(1);
        assertThat(other.err()).contains("belongs to cluster", "--directory");
        Command.Result early = commands.security("finish");
        assertThat(early.exitCode()).isEqualTo(1);
        assertThat(early.err()).contains("is connected without TLS");
    }

    @Test
    void aNodeThatWasAdmittedJoinsWhereNobodyComesWithoutTls() throws Exception {
        // Given
        node.start();
        commands.security("init").expectSuccess();
        commands.security("finish").expectSuccess();
        Path home = directory.resolve("other");
        try (Admin admin = Admin.create(commands.properties("admin.properties"));
                NodeProcess other = Nodes.quick(NodeProcess.in(home))
                        .arguments("--node-id", "2", "--join", node.internalAddress())) {
            // When
            commands.security("admit 2 --data-dir " + other.dataDir()).expectSuccess();
            other.start();

            // Then: it is a node like the other, and gets its certificates as that does
            assertThat(commands.security("check").out()).doesNotContain("OPEN");
            assertThat(commands.security("init").expectSuccess().out())
                    .contains("node 2          new certificate, valid until");
            commands.security("renew --no-revoke").expectSuccess();
            assertThat(Clients.get(admin.describeCluster().nodes())).hasSize(2);

            // When it starts again
            other.terminate();
            other.start();

            // Then
            commands.security("finish").expectSuccess();
            assertThat(commands.security("admit 2 --data-dir " + other.dataDir())
                            .err())
                    .contains("has already started");
        }
    }
}
