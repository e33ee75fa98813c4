package io.chronik.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `chronik security user`, `acl` and `can` against a node with authorization enabled.
@Tag("node")
class SecurityCommandsTest {
    private static final Path DIRECTORY = TempDirs.create("chronik-it-security");
    private static final NodeProcess NODE = Nodes.quick(NodeProcess.in(DIRECTORY))
            .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .set("super.users", "User:ANONYMOUS");

    /// Runs a command in a terminal, and answers each question that ends with a colon.
    private static final String TYPIST = """
            import os, pty, sys
            words = os.environ["WORDS"].split()
            seen = b""
            def read(fd):
                global seen
                data = os.read(fd, 1024)
                seen += data
                if words and seen.endswith(b": "):
                    seen = b""
                    os.write(fd, words.pop(0).encode() + b"\\n")
                return data
            sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:], read)))
            """;

    @BeforeAll
    static void start() {
        NODE.start();
    }

    @AfterAll
    static void stop() {
        NODE.close();
        TempDirs.delete(DIRECTORY);
    }

    @Test
    void usersAreMadeListedAndDeleted() throws IOException {
        // Given
        Path secret = Files.writeString(DIRECTORY.resolve("secret"), "first line\nsecond\n");

        // When
        chronik("user set ann --password-file " + secret).expectSuccess();
        String generated = chronik("user set bob --generate --mechanism scram-sha-512")
                .expectSuccess()
                .out();

        // Then
        assertThat(generated).containsPattern("bob +SCRAM-SHA-512 +[A-Za-z2-9]{32}\n");
        assertThat(chronik("user list").expectSuccess().out())
                .containsPattern("ann +SCRAM-SHA-256,SCRAM-SHA-512 +0\n")
                .containsPattern("bob +SCRAM-SHA-512 +0\n");

        // When: the other mechanism had the old password
        chronik("user set ann --generate --mechanism SCRAM-SHA-256").expectSuccess();

        // Then
        assertThat(chronik("user list").out()).containsPattern("ann +SCRAM-SHA-256 +0\n");
        assertThat(chronik("user delete ann").expectSuccess().out()).isEqualTo("USER  STATUS\nann   ok\n");
        assertThat(complaint("user delete bo")).isEqualTo("user bo does not exist; did you mean bob?");
        assertThat(chronik("user set eve --generate --password-file x").exitCode())
                .isEqualTo(2);
        assertThat(chronik("user set jürgen --generate").expectSuccess().err())
                .contains("only authenticate with SASL/PLAIN");
    }

    @Test
    void aPasswordComesThroughAPipe() {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of("security", "user", "set", "pipe", "-b", NODE.bootstrap()));
        assertThat(Command.run(Deadline.get(), Map.of(), "geheim\n", command)
                        .expectSuccess()
                        .out())
                .startsWith("USER")
                .doesNotContain("geheim");
        Command.Result empty = Command.run(Deadline.get(), Map.of(), "\n", command);
        assertThat(empty.exitCode()).isEqualTo(1);
        assertThat(empty.err()).isEqualTo("chronik: the password is empty\n");
    }

    @Test
    void aTerminalAsksForThePasswordTwiceAndShowsItNever() {
        List<String> command = new ArrayList<>(List.of("python3", "-c", TYPIST));
        command.addAll(NodeProcess.chronik());
        command.addAll(List.of("security", "user", "set", "typed", "-b", NODE.bootstrap()));

        // When: the typist types each word when the terminal has asked for it
        Command.Result same = Command.run(Deadline.get(), Map.of("WORDS", "geheim geheim"), "", command);
        Command.Result other = Command.run(Deadline.get(), Map.of("WORDS", "geheim anders"), "", command);

        // Then
        assertThat(same.expectSuccess().out())
                .contains("Password for typed: ", "Repeat the password: ", "SCRAM-SHA-512")
                .doesNotContain("geheim");
        assertThat(other.exitCode()).isEqualTo(1);
        assertThat(other.out()).contains("chronik: the passwords do not match").doesNotContain("geheim", "anders");
    }

    @Test
    void rulesAreAddedListedAndRemovedInKafkasWords() {
        // When
        Command.Result odd = chronik("acl add kim read,write topic:orders group:billing");
        assertThat(odd.exitCode()).isEqualTo(2);
        assertThat(odd.err())
                .contains("write does not apply to a group; choose one of: alter-configs, delete, describe");
        chronik("acl add kim read topic:orders group:billing").expectSuccess();
        chronik("acl add kim write,create TOPIC:in- --pattern prefixed --host 10.0.0.7")
                .expectSuccess();
        chronik("acl add kim all topic:in-secret --deny").expectSuccess();

        // Then
        assertThat(chronik("acl list kim").expectSuccess().out().lines()).hasSize(6);
        assertThat(chronik("acl list --resource topic:in-secret kim -o json").out())
                .contains("\"permission\":\"DENY\",\"operation\":\"ALL\"", "\"pattern\":\"PREFIXED\"")
                .doesNotContain("orders");

        // When: without --deny, nothing is removed that refuses
        assertThat(chronik("acl remove kim --dry-run").expectSuccess().out().lines())
                .hasSize(5);
        chronik("acl remove kim").expectSuccess();

        // Then
        assertThat(chronik("acl list kim").out().lines()).hasSize(2);
        chronik("acl remove kim all topic:in-secret --deny").expectSuccess();
        assertThat(complaint("acl remove kim")).startsWith("no ACL matches;");
    }

    @Test
    void whoCanDoWhatIsSaidWithTheRule() {
        // Given
        chronik("acl add lee read topic:can- --pattern prefixed").expectSuccess();
        chronik("acl add * describe cluster").expectSuccess();
        chronik("acl add lee read topic:can-not --deny").expectSuccess();
        chronik("acl add lee create cluster").expectSuccess();

        // Then
        assertThat(chronik("can lee read topic:can-do").expectSuccess().out())
                .isEqualTo("yes: ALLOW User:lee READ on PREFIXED TOPIC can- from *\n");
        assertThat(chronik("can lee describe topic:can-do").exitCode()).isZero();
        assertThat(chronik("can lee create topic:new").expectSuccess().out())
                .isEqualTo("yes: ALLOW User:lee CREATE on LITERAL CLUSTER kafka-cluster from *\n");
        assertThat(chronik("can anybody describe cluster").exitCode()).isZero();
        Command.Result no = chronik("can lee read topic:can-not");
        assertThat(no.exitCode()).isEqualTo(1);
        assertThat(no.out()).isEqualTo("no: DENY User:lee READ on LITERAL TOPIC can-not from *\n");
        assertThat(chronik("can lee write topic:can-do -o json").out())
                .isEqualTo("{\"principal\":\"User:lee\",\"operation\":\"WRITE\",\"resource\":\"TOPIC:can-do\","
                        + "\"host\":\"127.0.0.1\",\"allowed\":false,\"rule\":\"no ACL allows it\",\"groups\":[]}\n");
        assertThat(chronik("can ANONYMOUS alter cluster").out()).isEqualTo("yes: super.users\n");
    }

    @Test
    void rangesAndIpv6AddressesAreExplainedAsTheyAreEnforced() {
        // Given
        chronik("acl add max all topic:net").expectSuccess();
        chronik("acl add max write topic:net --deny --host 10.0.0.0/8,2001:db8::/32,::1")
                .expectSuccess();

        // Then
        assertThat(chronik("can max write topic:net --host ::ffff:10.1.2.3").out())
                .isEqualTo("no: DENY User:max WRITE on LITERAL TOPIC net from 10.0.0.0/8\n");
        assertThat(chronik("can max write topic:net --host 2001:DB8::7").out()).endsWith("from 2001:db8::/32\n");
        assertThat(chronik("can max write topic:net --host ::1").out()).endsWith("from 0:0:0:0:0:0:0:1\n");
        assertThat(chronik("can max all topic:net --host 10.1.2.3").out()).startsWith("no: DENY");
        assertThat(chronik("can max all topic:net --host 11.1.2.3").out())
                .isEqualTo("yes: ALLOW User:max ALL on LITERAL TOPIC net from *\n");
        assertThat(chronik("can max write topic:net").expectSuccess().err()).contains("is for 127.0.0.1");
        assertThat(chronik("can max write topic:net --host 10.0.0.0/8").err()).contains("not the range");
        assertThat(chronik("acl add max read topic:net --host 10.0.0.0/33").err())
                .contains("10.0.0.0/33 is not a valid CIDR range");
        assertThat(chronik("acl add max read topic:net --host app.example.com")
                        .expectSuccess()
                        .err())
                .contains("will match no client");
        chronik("acl remove max write topic:net --deny --host ::1").expectSuccess();
        String acl =
                "permission=DENY principal=User:max host=0:0:0:0:0:0:0:1 operation=WRITE on=TOPIC pattern=LITERAL name=net";
        assertThat(NODE.logLines())
                .anyMatch(line -> line.contains("ACL created") && line.endsWith(acl))
                .anyMatch(line -> line.contains("ACL deleted") && line.endsWith(acl));
    }

    /// The one line on stderr of a command that fails.
    private static String complaint(String line) {
        Command.Result result = chronik(line);
        assertThat(result.exitCode()).as(line).isEqualTo(1);
        assertThat(result.err().lines()).as(line).singleElement().asString().startsWith("chronik: ");
        return result.err().strip().substring("chronik: ".length());
    }

    private static Command.Result chronik(String line) {
        List<String> args = new ArrayList<>(List.of("security"));
        args.addAll(List.of(line.split(" ")));
        args.addAll(List.of("-b", NODE.bootstrap()));
        return Cli.run(args.toArray(String[]::new));
    }
}
