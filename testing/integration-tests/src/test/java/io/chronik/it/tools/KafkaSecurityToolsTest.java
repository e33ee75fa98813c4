package io.chronik.it.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Ports;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Runs Kafka 4.4.0's tools for users, ACLs, quotas and delegation tokens, as an operator would.
@Tag("tools")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KafkaSecurityToolsTest {
    private static final String CONFIGS = "org.apache.kafka.tools.ConfigCommand";
    private static final String ACLS = "org.apache.kafka.tools.AclCommand";
    private static final String TOKENS = "org.apache.kafka.tools.DelegationTokenCommand";
    private static final String PASSWORD = "a-planted-secret";
    private static final String TOKEN_KEY = "another-planted-secret";

    private final Path directory = TempDirs.create("chronik-it-security-tools");
    private final int loginPort = Ports.free(1);
    private final NodeProcess node = Nodes.quick(NodeProcess.in(directory));
    private final KafkaTools tools = new KafkaTools(directory);

    @BeforeAll
    void start() throws IOException {
        tools.install();
        node.set("listeners", "PLAINTEXT://127.0.0.1:" + node.port() + ",LOGIN://127.0.0.1:" + loginPort)
                .set("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,LOGIN:SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:ANONYMOUS")
                .set("delegation.token.secret.key", TOKEN_KEY)
                .start();
    }

    @AfterAll
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }

    private String open(String tool, String... arguments) {
        return tools.at(node.bootstrap(), tool, arguments);
    }

    @Test
    void rulesAreAddedListedAndRemoved() {
        // When
        open(
                ACLS,
                "--add",
                "--allow-principal",
                "User:bob",
                "--operation",
                "Read",
                "--topic",
                "orders-",
                "--resource-pattern-type",
                "prefixed");
        open(
                ACLS,
                "--add",
                "--deny-principal",
                "User:eve",
                "--deny-host",
                "10.0.0.1",
                "--operation",
                "All",
                "--cluster");

        // Then
        assertThat(open(ACLS, "--list"))
                .contains("resourceType=TOPIC, name=orders-, patternType=PREFIXED")
                .contains("principal=User:bob, host=*, operation=READ, permissionType=ALLOW")
                .contains("principal=User:eve, host=10.0.0.1, operation=ALL, permissionType=DENY");
        assertThat(open(ACLS, "--list", "--topic", "orders-7", "--resource-pattern-type", "match"))
                .contains("User:bob")
                .doesNotContain("User:eve");
        open(ACLS, "--remove", "--force", "--topic", "orders-", "--resource-pattern-type", "prefixed");
        assertThat(open(ACLS, "--list")).contains("User:eve").doesNotContain("User:bob");
    }

    @Test
    void quotasAreSetShownAndRemoved() {
        // When
        open(
                CONFIGS,
                "--alter",
                "--entity-type",
                "users",
                "--entity-name",
                "carol",
                "--entity-type",
                "clients",
                "--entity-default",
                "--add-config",
                "producer_byte_rate=1024,request_percentage=50.5");
        open(
                CONFIGS,
                "--alter",
                "--entity-type",
                "ips",
                "--entity-name",
                "127.0.0.9",
                "--add-config",
                "connection_creation_rate=20");

        // Then
        assertThat(open(CONFIGS, "--describe", "--entity-type", "users", "--entity-type", "clients"))
                .contains("user-principal 'carol'", "default client-id", "producer_byte_rate=1024.0")
                .contains("request_percentage=50.5");
        assertThat(open(CONFIGS, "--describe", "--entity-type", "ips")).contains("connection_creation_rate=20.0");
        open(
                CONFIGS,
                "--alter",
                "--entity-type",
                "users",
                "--entity-name",
                "carol",
                "--entity-type",
                "clients",
                "--entity-default",
                "--delete-config",
                "producer_byte_rate,request_percentage");
        assertThat(open(CONFIGS, "--describe", "--entity-type", "users", "--entity-type", "clients"))
                .doesNotContain("carol");
    }

    @Test
    void aUserIsMadeAndHasDelegationTokensThatAreRenewedAndExpired() throws IOException {
        // Given a user
        open(
                CONFIGS,
                "--alter",
                "--entity-type",
                "users",
                "--entity-name",
                "alice",
                "--add-config",
                "SCRAM-SHA-512=[iterations=8192,password=" + PASSWORD + "]");
        String described = open(CONFIGS, "--describe", "--entity-type", "users", "--entity-name", "alice");
        assertThat(described)
                .contains("SCRAM credential configs for user-principal 'alice' are SCRAM-SHA-512=iterations=8192");
        Path login = directory.resolve("alice.properties");
        Files.writeString(login, """
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\
                  username="alice" password="%s";
                """.formatted(PASSWORD));

        assertThat(othersMayReadTheMetadata()).isFalse();

        // When
        String created = tokens(login, "--create", "--max-life-time-period", "-1", "--renewer-principal", "User:bob");

        // Then
        Matcher hmac = Pattern.compile("[A-Za-z0-9+/]{80,}={0,2}").matcher(created);
        assertThat(hmac.find()).as(created).isTrue();
        assertThat(tokens(login, "--describe", "--owner-principal", "User:alice"))
                .contains("User:alice", "User:bob", hmac.group());
        tokens(login, "--renew", "--renew-time-period", "-1", "--hmac", hmac.group());
        tokens(login, "--expire", "--expiry-time-period", "-1", "--hmac", hmac.group());
        assertThat(tokens(login, "--describe", "--owner-principal", "User:alice"))
                .doesNotContain(hmac.group());
        assertThat(node.logLines())
                .noneMatch(line -> line.contains(PASSWORD) || line.contains(TOKEN_KEY) || line.contains(hmac.group()));
        open(
                CONFIGS,
                "--alter",
                "--entity-type",
                "users",
                "--entity-name",
                "alice",
                "--delete-config",
                "SCRAM-SHA-512");
        assertThat(open(CONFIGS, "--describe", "--entity-type", "users")).doesNotContain("alice");
    }

    private boolean othersMayReadTheMetadata() throws IOException {
        return Files.getPosixFilePermissions(node.dataDir()).contains(PosixFilePermission.OTHERS_EXECUTE);
    }

    private String tokens(Path login, String... arguments) {
        String[] all = new String[arguments.length + 2];
        all[0] = "--command-config";
        all[1] = login.toString();
        System.arraycopy(arguments, 0, all, 2, arguments.length);
        return tools.at("127.0.0.1:" + loginPort, TOKENS, all);
    }
}
