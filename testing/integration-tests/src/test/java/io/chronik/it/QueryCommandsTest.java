package io.chronik.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.console.DemoQuestion;
import io.chronik.harness.Deadline;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.PseudoTerminal;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// `chronik sql`, `chronik search` and the demo's questions. The node runs one query at a time, so a query that was
/// not cancelled would block the next.
@Tag("node")
@Execution(ExecutionMode.SAME_THREAD)
class QueryCommandsTest {
    private static final String ENDLESS = "SELECT sum(range) FROM range(100000000000000)";
    private static final String CTRL_C = "\u0003";
    private static final Path DIRECTORY = TempDirs.create("query-commands");
    private static final NodeProcess NODE = NodeProcess.in(DIRECTORY.resolve("node"));

    @BeforeAll
    static void start() throws IOException {
        NODE.set("chronik.sql.max.concurrent.queries", "1").start();
        assertThat(here("demo", "--once").expectSuccess().out()).contains("chronik search demo-reviews 'late");
        here(
                        "topic",
                        "create",
                        "odd",
                        "-p",
                        "1",
                        "-c",
                        "chronik.search.enable=true",
                        "-c",
                        "chronik.search.vector.field=v")
                .expectSuccess();
        Path records = Files.writeString(DIRECTORY.resolve("records"), """
                {"id":9007199254740993,"note":"=1+1","v":[1,0]}
                {"id":2,"note":"wipe \\u001b[2J <em>it</em>","v":[0,1]}
                {"id":3,"note":"plain","v":[1,1]}
                {"id":
                """);
        here("produce", "odd", "-f", records.toString()).expectSuccess();
    }

    @AfterAll
    static void stop() {
        NODE.close();
        TempDirs.delete(DIRECTORY);
    }

    @Test
    void everyQuestionOfTheDemoHasAnAnswer() throws IOException {
        for (DemoQuestion each : DemoQuestion.ALL) {
            if (each.kind() == DemoQuestion.Kind.SQL)
                assertThat(sql("answer.jsonl", each.query()).lines())
                        .as(each.question())
                        .hasSizeGreaterThan(1);
            else
                eventually(() -> assertThat(search(each.topic(), each.query()))
                        .startsWith("1. " + each.topic())
                        .contains("**"));
        }
    }

    @Test
    void aQueryFromStandardInputBecomesCsvWithoutFormulasAndBadRecordsAreCounted() {
        String query = "\ufeff-- the first; only\r\nSELECT id, note FROM odd WHERE id > 3;\r\n";

        Command.Result result = Command.run(Deadline.get(), Map.of(), query, command("sql", "-o", "csv"))
                .expectSuccess();

        assertThat(result.out()).isEqualTo("id,note\r\n9007199254740993,\"'=1+1\"\r\n");
        assertThat(result.err()).contains("chronik: topic odd: 1 record could not be decoded");
    }

    @Test
    void aFileIsReplacedOnlyByACompleteResult() throws IOException {
        Path file = Files.createDirectory(DIRECTORY.resolve("kept")).resolve("ids.csv");
        assertThat(sql("kept/ids.csv", "-- by id\nSELECT note FROM odd WHERE id = $1", "--param", "3"))
                .isEqualTo("note\r\nplain\r\n");

        Command.Result failed = here("sql", "-- wrong\nSELECT nothing FROM odd", "-O", file.toString());

        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.err()).startsWith("chronik: ").contains("nothing", "(line 2, column 8)");
        assertThat(file).content().contains("plain");
        assertThat(DIRECTORY.resolve("kept").toFile().list()).containsExactly("ids.csv");
        assertThat(sql("ids.parquet", "FROM odd")).startsWith("PAR1").endsWith("PAR1");
        assertThat(here("sql", "SELECT 1; SELECT 2", "-o", "csv").exitCode()).isEqualTo(2);
    }

    @Test
    void ctrlCCancelsASingleQuery() throws IOException {
        try (PseudoTerminal terminal = new PseudoTerminal(DIRECTORY, Map.of(), command("sql", ENDLESS))) {
            terminal.expect("Running");
            terminal.type(CTRL_C);
            terminal.expect("cancelled");
            assertThat(terminal.awaitExit()).isEqualTo(130);
        }
        assertThat(sql("next.csv", "SELECT 7 AS n", "--query-timeout", "60s")).contains("7");
    }

    @Test
    void theShellCompletesCancelsAndKeepsAPrivateHistory() throws IOException {
        Path history = DIRECTORY.resolve("state/history");
        // Completion gives up after some seconds, which the start of a child can take on a busy machine.
        here("sql", "DESCRIBE \"demo-reviews\"").expectSuccess();
        try (PseudoTerminal terminal =
                new PseudoTerminal(DIRECTORY, Map.of("CHRONIK_SQL_HISTORY", history.toString()), command("sql"))) {
            terminal.expect("sql> ");
            terminal.type("sel\tcount(*) + 1000 AS n\rfrom demo-rev\twhere sta\t> 0;\r");
            terminal.expect("1100\r\n");
            terminal.expect("sql> ");
            terminal.type(ENDLESS + ";\r");
            terminal.expect("Running");
            terminal.type(CTRL_C);
            terminal.expect("cancelled");
            terminal.expect("sql> ");
            terminal.type("SELECT note FROM odd WHERE id != 3;\r");
            terminal.expect("wipe \\x1b[2J");
            terminal.expect("sql> ");
            terminal.type("\\q\r");
            assertThat(terminal.awaitExit()).isZero();
            assertThat(terminal.output()).doesNotContain("\u001b[2J");
        }
        assertThat(history).content().contains("from \"demo-reviews\" where stars > 0;");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
                .isEqualTo("rw-------");
    }

    @Test
    void searchHighlightsFiltersAndFindsNeighbours() {
        eventually(() -> assertThat(search("--status", "odd")).containsPattern("odd +1 +ready +4 "));

        assertThat(search("odd", "wipe")).contains("offset 1,", "note: **wipe** \\x1b[2J <em>it</em>", "1 hit");
        assertThat(search("odd", "wipe", "plain", "--filter", "id:>2")).contains("offset 2,", "1 hit");
        assertThat(search("odd", "wipe", "plain", "--all")).startsWith("No record matches");
        assertThat(here("search", "odd", "wipe (it").err()).contains("searched for the plain words");
        assertThat(search("odd", "--vector", "[0.1,1]", "-n", "1")).contains("offset 1,");
        assertThat(search("odd", "plain", "--vector", "[0.1,1]")).startsWith("1. odd partition 0 offset 2,");
        assertThat(search("odd", "--body", "{\"query\":{\"term\":{\"id\":9007199254740993}}}", "-o", "json"))
                .contains("\"id\":9007199254740993");
        assertThat(search("odd", "--mapping")).containsPattern("odd +note +text");
    }

    @Test
    void searchWithoutAnIndexSaysHowToCreateOne() {
        Command.Result result = here("search", "demo-orders", "kettle");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("chronik topic alter demo-orders -c chronik.search.enable=true");
        assertThat(here("search", "odd", "x", "--body", "{}").exitCode()).isEqualTo(2);
    }

    private static void eventually(Runnable assertion) {
        Awaitility.await().pollDelay(Duration.ZERO).untilAsserted(assertion::run);
    }

    /// Returns the file's contents.
    private static String sql(String file, String... args) throws IOException {
        Path path = DIRECTORY.resolve(file);
        here(Stream.concat(Stream.of("sql", "-O", path.toString()), Stream.of(args))
                        .toArray(String[]::new))
                .expectSuccess();
        return Files.readString(path, StandardCharsets.ISO_8859_1);
    }

    private static String search(String... args) {
        return here(Stream.concat(Stream.of("search"), Stream.of(args)).toArray(String[]::new))
                .expectSuccess()
                .out();
    }

    private static List<String> command(String... args) {
        return Stream.of(NodeProcess.chronik(), List.of(args), List.of("-b", NODE.bootstrap()))
                .flatMap(List::stream)
                .toList();
    }

    /// Runs the command in this process, which is quicker.
    private static Command.Result here(String... words) {
        return Cli.run(NODE, words);
    }
}
