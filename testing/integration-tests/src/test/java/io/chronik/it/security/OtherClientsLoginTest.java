package io.chronik.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Command;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Clients in other languages authenticate with each SASL mechanism that they support.
@Tag("files")
class OtherClientsLoginTest {
    private static final List<String> WITH_PASSWORDS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

    @SuppressWarnings("NullAway.Init")
    private static SaslNode node;

    @BeforeAll
    static void start() throws IOException {
        node = new SaslNode(0);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Command.Result run(List<String> program, String mechanism, String password) {
        List<String> command = new ArrayList<>(program);
        String topic = "login-" + System.nanoTime();
        command.addAll(List.of(node.bootstrap(), topic, mechanism, "alice", password));
        return Command.run(Deadline.get(), command);
    }

    private static void logsIn(List<String> program, String mechanism, String password) {
        assertThat(run(program, mechanism, password).expectSuccess().out().strip())
                .as(mechanism)
                .isEqualTo("hello");
    }

    private static void logsInWithPasswords(List<String> program) {
        for (String mechanism : WITH_PASSWORDS) logsIn(program, mechanism, "alice-secret");
        Command.Result refused = run(program, "SCRAM-SHA-512", "wrong");
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).containsIgnoringCase("authentication");
    }

    private static void logsInWithEverything(List<String> program) {
        logsInWithPasswords(program);
        logsIn(program, "OAUTHBEARER", node.tokens().of("alice", 600));
    }

    @Test
    void kcat() {
        logsInWithPasswords(
                List.of(OtherClients.SCRIPTS.resolve("kcat/login.sh").toString()));
    }

    @Test
    void confluentKafka() {
        OtherClients.install("python");
        logsInWithEverything(OtherClients.python("login.py"));
    }

    @Test
    void kafkajs() {
        OtherClients.install("js");
        logsInWithEverything(
                List.of("node", OtherClients.SCRIPTS.resolve("js/login.js").toString()));
    }

    @Test
    void franzGo() {
        OtherClients.install("go");
        logsInWithEverything(List.of(OtherClients.CACHE.resolve("go/franz").toString(), "login"));
    }
}
