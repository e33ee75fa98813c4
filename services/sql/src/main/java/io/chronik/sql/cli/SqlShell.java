package io.chronik.sql.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.commands.client.QueryInput;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.Terminal;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.TerminalBuilder;

/// The interactive shell. JLine only edits the input; results are printed as for a single query.
final class SqlShell {
    private static final long LOOKUP_TIMEOUT_MS = 10_000;
    private static final String HELP = """
            End a statement with a semicolon. Tab completes keywords, topics and columns.
            Up and Ctrl-R find earlier statements. Ctrl-C cancels a query or the input.

              \\d           list the topics
              \\d TOPIC     list the columns of a topic
              \\x           switch between rows and one value per line
              \\o FORMAT    print results as table, json, jsonl, csv or csv-exact
              \\q           quit (also Ctrl-D)""";

    private final QueryRunner runner;
    private final PrintWriter err;
    private final OutputStream out = Terminal.OUT.stream();
    /// The first column of the results that completion has needed since the last statement.
    private final Map<String, List<String>> lookups = new HashMap<>();

    private OutputFormat format;
    private boolean isVertical;

    SqlShell(QueryRunner runner, PrintWriter err, OutputFormat format, boolean isVertical) {
        this.runner = runner;
        this.err = err;
        this.format = format;
        this.isVertical = isVertical;
    }

    void run() throws IOException {
        try (var terminal = TerminalBuilder.builder()
                .system(true)
                .provider("ffm")
                .encoding(UTF_8)
                .graphemeCluster(false)
                .build()) {
            terminal.handle(Signal.INT, _ -> runner.cancel());
            LineReader reader = reader(LineReaderBuilder.builder().terminal(terminal));
            say("End a statement with ; and press Tab to complete. \\? shows help, and \\q quits.");
            boolean goesOn = true;
            while (goesOn) {
                try {
                    String input = reader.readLine("sql> ").strip();
                    int width = terminal.getSize().getColumns();
                    goesOn = accept(input, width > 0 ? width : Terminal.width());
                } catch (UserInterruptException _) {
                    // Ctrl-C discards the input.
                } catch (EndOfFileException _) {
                    goesOn = false;
                }
            }
        }
    }

    private LineReader reader(LineReaderBuilder builder) {
        ShellInput input = new ShellInput(new ShellCompletions(
                () -> names("SHOW TABLES"), topic -> names("DESCRIBE " + ShellCompletions.quotedIfNeeded(topic))));
        HistoryFile.location(System.getenv()).ifPresent(file -> {
            try {
                HistoryFile.prepare(file);
                builder.variable(LineReader.HISTORY_FILE, file);
            } catch (IOException e) {
                say("chronik: the history is not saved in " + file + ": " + QueryInput.reason(e) + "; set "
                        + HistoryFile.VARIABLE + " to another file");
            }
        });
        return builder.appName("chronik")
                .parser(input)
                .completer(input)
                .completionMatcher(input)
                .variable(LineReader.SECONDARY_PROMPT_PATTERN, "  -> ")
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.HISTORY_REDUCE_BLANKS, false)
                .option(LineReader.Option.INSERT_TAB, true)
                .build();
    }

    private List<String> names(String statement) {
        List<String> names = lookups.get(statement);
        if (names != null && !names.isEmpty()) return names;
        names = runner.lookUp(statement, LOOKUP_TIMEOUT_MS).stream()
                .map(row -> String.valueOf(row.getFirst()))
                .toList();
        lookups.put(statement, names);
        return names;
    }

    /// Returns whether the shell goes on.
    private boolean accept(String input, int width) throws IOException {
        if (!ShellInput.isCommand(input)) {
            execute(input, width);
            return true;
        }
        String[] words = input.replaceFirst("\\s*;$", "").split("\\s+", 2);
        String argument = words.length > 1 ? words[1] : "";
        switch (words[0].toLowerCase(Locale.ROOT)) {
            case "\\q", "quit", "exit" -> {
                return false;
            }
            case "\\?", "\\h", "help" -> say(HELP);
            case "\\d", "\\dt" -> execute(argument.isEmpty() ? "SHOW TABLES" : "DESCRIBE " + table(argument), width);
            case "\\x" -> {
                isVertical = !isVertical;
                say(isVertical ? "Each value is printed on its own line." : "Each row is printed on one line.");
            }
            case "\\o" ->
                OutputFormat.named(argument)
                        .filter(named -> named != OutputFormat.parquet)
                        .ifPresentOrElse(
                                named -> format = named,
                                () -> say("chronik: \\o needs table, json, jsonl, csv or csv-exact"));
            default -> say("chronik: unknown command " + OneLine.of(words[0]) + "; \\? lists the commands");
        }
        return true;
    }

    private static String table(String argument) {
        return argument.contains("\"") ? argument : ShellCompletions.quotedIfNeeded(argument);
    }

    private void execute(String text, int width) throws IOException {
        lookups.clear();
        try {
            for (ScriptStatement statement : SqlScript.of(text).statements()) {
                if (!runner.run(statement, new QueryRunner.Display(out, format, width, isVertical))) return;
            }
        } catch (Failure e) {
            say("chronik: " + OneLine.of(String.valueOf(e.getMessage())));
        }
    }

    private void say(String text) {
        err.println(text);
        err.flush();
    }
}
