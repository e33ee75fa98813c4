package io.chronik.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The `chronik` command against a node.
@Tag("node")
class CliTest {
    private static final Node NODE = Nodes.shared();

    @Test
    void topicsAreCreatedListedDescribedAlteredAndDeleted() {
        assertThat(chronik("topic", "create", "cli-a", "cli-b", "-p", "2")
                        .expectSuccess()
                        .out()
                        .lines())
                .containsExactly("TOPIC  STATUS", "cli-a  ok", "cli-b  ok");
        Command.Result again = chronik("topic", "create", "cli-a");
        assertThat(again.exitCode()).isEqualTo(1);
        assertThat(again.out()).contains("TOPIC_ALREADY_EXISTS");
        chronik("topic", "alter", "cli-a", "-p", "3", "-c", "retention.ms=5000000")
                .expectSuccess();
        assertThat(chronik("topic", "describe", "cli-a").expectSuccess().out())
                .contains("SUMMARY", "CONFIGS", "PARTITIONS", "5000000", "DYNAMIC_TOPIC_CONFIG");
        assertThat(chronik("topic", "list", "cli-[ab]").expectSuccess().out().lines())
                .hasSize(3);
        chronik("topic", "delete", "--regex", "cli-[ab]").expectSuccess();
        assertThat(chronik("topic", "list", "cli-[ab]").expectSuccess().out().lines())
                .hasSize(1);
    }

    @Test
    void dryRunChangesNothing() {
        assertThat(chronik("topic", "create", "cli-dry", "--dry-run")
                        .expectSuccess()
                        .out())
                .contains("would be created");
        assertThat(chronik("topic", "describe", "cli-dry").exitCode()).isEqualTo(1);
    }

    @Test
    void producedRecordsAreConsumed() {
        // Given
        chronik("topic", "create", "cli-records").expectSuccess();

        // When
        Command.Result produced =
                chronikWithInput("k1:v1\nk2:v2\n", "produce", "cli-records", "-K", ":", "-H", "h=x", "-z", "zstd");
        Command.Result consumed = chronik("consume", "cli-records", "-e");

        // Then
        assertThat(produced.expectSuccess().out().lines())
                .hasSize(2)
                .allMatch(line -> line.startsWith("Produced to partition 0 at offset "));
        assertThat(consumed.expectSuccess().out().lines())
                .hasSize(2)
                .first()
                .asString()
                .contains("\"key\":\"k1\",\"value\":\"v1\",\"headers\":[{\"key\":\"h\",\"value\":\"x\"}]");
        assertThat(chronik("consume", "cli-records", "-e", "--from", "-1", "-o", "text")
                        .out())
                .isEqualTo("v2\n");
        assertThat(chronik("consume", "cli-records", "--from", "@-1h", "-n", "1", "-f", "%o:%s\\n")
                        .out())
                .isEqualTo("0:v1\n");
    }

    /// The node would hold a fetch for longer than the command is given here.
    @Test
    void consumingEndsWithoutWaitingForAFetch() {
        // Given
        chronik("topic", "create", "cli-at-once").expectSuccess();
        List<String> consume = command("consume", "cli-at-once", "-e", "-o", "text", "--timeout", "300");
        consume.addAll(List.of("-X", "fetch.max.wait.ms=200000", "-b", NODE.bootstrap()));
        Duration limit = Duration.ofSeconds(25);

        // When there is nothing, and when there is something
        Command.Result nothing = Command.run(limit, consume);
        chronikWithInput("v\n", "produce", "cli-at-once").expectSuccess();
        Command.Result something = Command.run(limit, consume);

        // Then
        assertThat(nothing.expectSuccess().out()).isEmpty();
        assertThat(something.expectSuccess().out()).isEqualTo("v\n");
    }

    @Test
    void recordsAreShownOnATerminalAndWrittenAsTheyAreToAFile() {
        // Given: a title for the window, and a character that begins an escape sequence by itself
        chronik("topic", "create", "cli-escapes").expectSuccess();
        chronikWithInput("\u001b]0;title\u0007 \u009b31m\n", "produce", "cli-escapes")
                .expectSuccess();

        // When
        List<String> consume = command("consume", "cli-escapes", "-e", "-o", "text");

        // Then
        assertThat(onTerminal(consume)).isEqualTo("\\x1b]0;title\\x07 \\u009b31m\r\n");
        assertThat(run(consume, "").out()).isEqualTo("\u001b]0;title\u0007 \u00c2\u009b31m\n");
    }

    /// What the command sends to a terminal that it is started in.
    private static String onTerminal(List<String> command) {
        List<String> inTerminal =
                new ArrayList<>(List.of("python3", "-c", "import pty, sys; sys.exit(pty.spawn(sys.argv[1:]))"));
        inTerminal.addAll(command);
        return run(inTerminal, "").expectSuccess().out();
    }

    @Test
    void unknownNamesAreToldTheSameWayEverywhere() {
        chronik("topic", "create", "cli-near").expectSuccess();
        for (String line : List.of(
                "consume cli_Near",
                "topic describe cli_Near",
                "topic delete cli_Near",
                "topic alter cli_Near -p 3",
                "group reset cli-none --to start -t cli_Near")) {
            assertThat(complaint(line)).as(line).isEqualTo("topic cli_Near does not exist; did you mean cli-near?");
        }
        for (String line : List.of("describe cli-none", "delete cli-none", "reset cli-none --to start")) {
            assertThat(complaint("group " + line)).as(line).startsWith("group cli-none does not exist");
        }
        for (String line : List.of("drain 77", "remove 77", "add-voter 77", "remove-voter 77")) {
            assertThat(complaint("node " + line))
                    .as(line)
                    .isEqualTo("node 77 does not exist; the cluster's nodes are 1");
        }
    }

    @Test
    void tooLargeARecordIsToldWithItsSizeAndTheLimit() {
        // Given
        chronik("topic", "create", "cli-small", "-c", "max.message.bytes=1000").expectSuccess();

        // When
        Command.Result result = chronikWithInput("x".repeat(2_000) + "\n", "produce", "cli-small");

        // Then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err())
                .containsPattern("a record of 20[0-9]{2} bytes is too large for topic cli-small")
                .contains("max.message.bytes is 1000", "chronik topic alter cli-small -c max.message.bytes=20");
    }

    /// The one line on stderr of a command that fails.
    private static String complaint(String line) {
        Command.Result result = here(line.split(" "));
        assertThat(result.exitCode()).as(line).isEqualTo(1);
        assertThat(result.err().lines()).as(line).singleElement().asString().startsWith("chronik: ");
        return result.err().strip().substring("chronik: ".length());
    }

    @Test
    void groupIsDescribedResetAndDeleted() {
        // Given
        chronik("topic", "create", "cli-groups").expectSuccess();
        chronikWithInput("1\n2\n3\n4\n", "produce", "cli-groups").expectSuccess();
        assertThat(chronik("consume", "cli-groups", "-g", "cli-group", "-n", "3", "-o", "text")
                        .expectSuccess()
                        .out())
                .isEqualTo("1\n2\n3\n");

        // When
        assertThat(chronik("group", "describe", "cli-group").expectSuccess().out())
                .containsPattern("TOTAL-LAG +1\\b");
        chronik("group", "reset", "cli-group", "--to", "start", "--dry-run").expectSuccess();
        chronik("group", "reset", "cli-group", "--to", "shift:-2").expectSuccess();

        // Then
        assertThat(chronik("consume", "cli-groups", "-g", "cli-group", "-e", "-o", "text")
                        .expectSuccess()
                        .out())
                .isEqualTo("2\n3\n4\n");
        chronik("group", "delete", "cli-group").expectSuccess();
        assertThat(chronik("group", "describe", "cli-group").exitCode()).isEqualTo(1);
    }

    @Test
    void nodeIsHealthy() {
        assertThat(chronik("health").expectSuccess().out()).startsWith("healthy");
        assertThat(chronik("cluster", "status", "-o", "json").expectSuccess().out())
                .contains("\"nodes\":[{\"id\":1");
    }

    @Test
    void takenPortIsOneLineAndLeavesNothing(@TempDir Path directory) {
        // When
        Command.Result start = chronik(
                "start",
                "--data-dir",
                directory.resolve("data").toString(),
                "--listen",
                NODE.bootstrap(),
                "--http",
                "off");

        // Then
        assertThat(start.exitCode()).isEqualTo(1);
        assertThat(start.err().lines())
                .singleElement()
                .asString()
                .startsWith("chronik: ")
                .contains("--port-offset");
        assertThat(directory.resolve("data")).doesNotExist();
    }

    /// In this process where that is the same but for the time: these two need a standard output or a JVM of their own.
    private static Command.Result chronik(String... args) {
        return switch (args[0]) {
            case "consume", "start" -> run(command(args), "");
            default -> here(args);
        };
    }

    private static Command.Result here(String... args) {
        return Cli.run(NODE, args);
    }

    private static Command.Result chronikWithInput(String input, String... args) {
        return run(command(args), input);
    }

    private static Command.Result run(List<String> command, String input) {
        return Command.run(Deadline.get(), Map.of("CHRONIK_BOOTSTRAP", NODE.bootstrap()), input, command);
    }

    private static List<String> command(String... args) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(Arrays.asList(args));
        return command;
    }
}
