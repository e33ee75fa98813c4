package io.chronik.sql.cli;

import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.client.QueryInput;
import io.chronik.commands.client.StopSignal;
import io.chronik.commands.output.Terminal;
import io.chronik.protocol.Failure;
import io.chronik.sql.message.SqlClient;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik sql`.
@Command(
        name = "sql",
        preprocessor = SqlCommand.LeadingComment.class,
        description = {
            "Query topics with SQL.",
            "Every topic is a table, with the columns _partition, _offset, _timestamp, _key, _value and _headers, and"
                    + " one for each field of its records. latest.TOPIC has the latest record of each key. The dialect"
                    + " is DuckDB's. Put a name with a dash or a dot in double quotes.",
            "Without a query, reads statements from standard input, or opens a shell on a terminal. Ctrl-C cancels a"
                    + " query. Records that could not be decoded are counted on standard error."
        },
        footer = {
            "",
            "Examples:",
            "  chronik sql                                  open the shell",
            "  chronik sql 'DESCRIBE orders'",
            "  chronik sql 'SELECT status, count(*) FROM orders GROUP BY status'",
            "  chronik sql 'FROM orders WHERE id = $1' --param o-4711 -o json",
            "  chronik sql -f report.sql -O report.parquet"
        })
public final class SqlCommand extends BaseCommand {
    /// Keeps a query that begins with a comment from being taken for an option.
    static final class LeadingComment implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> args, CommandSpec command, ArgSpec argument, Map<String, Object> info) {
            args.replaceAll(arg -> arg.matches("(?s)--[\\w-]*\\s.*") ? " " + arg : arg);
            return false;
        }
    }

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final QueryOptions options = new QueryOptions();

    @Parameters(paramLabel = "QUERY", arity = "0..1", description = "A query, or several separated by semicolons.")
    private @Nullable String query;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Read the query from this file, or from standard input for -.")
    private @Nullable Path queryFile;

    @Option(
            names = {"-o", "--output", "--format"},
            paramLabel = "table|json|jsonl|csv|csv-exact|parquet",
            description = "The output format (default: the extension of -O, or table). json is one document with the"
                    + " columns, rows and statistics; jsonl has one object per row. csv puts an apostrophe before text"
                    + " that a spreadsheet would run as a formula, and csv-exact does not.")
    private @Nullable OutputFormat format;

    @Option(
            names = {"-O", "--output-file"},
            paramLabel = "FILE",
            description = "Write the result to this file. The file is replaced only if the query succeeds.")
    private @Nullable Path outputFile;

    @Option(
            names = {"-x", "--vertical"},
            description = "Print each value of a table on its own line.")
    private boolean isVertical;

    @Option(
            names = "--stats",
            description = "Print the time and the records read, also if standard error is not a terminal.")
    private boolean hasStats;

    @Option(names = "--debug", description = "Print stack traces and the Kafka client's log.")
    @SuppressWarnings("unused") // ErrorReporter looks for it in the arguments
    private boolean debug;

    @Override
    public Integer call() {
        checkOptions();
        if (query == null && queryFile == null && Terminal.isInputTyped()) return shell();
        List<ScriptStatement> statements = statements();
        try (SqlClient client = new SqlClient(connection.clientProperties())) {
            QueryRunner runner = runner(client);
            try (StopSignal stop = new StopSignal(runner::cancel)) {
                return run(runner, statements, stop) ? 0 : 1;
            }
        }
    }

    private void checkOptions() {
        if (options.problem().isPresent()) throw usage(options.problem().get());
        if (query != null && queryFile != null) throw usage("pass either a query or -f, not both");
        if (isVertical && format().forPrograms().isPresent()) throw usage("-x applies only to -o table");
        if (format() == OutputFormat.parquet && outputFile == null && Terminal.OUT.isTerminal())
            throw usage("Parquet cannot be shown on a terminal; pass -O FILE");
    }

    private List<ScriptStatement> statements() {
        String text = query == null || query.equals("-")
                ? QueryInput.read(queryFile == null ? QueryInput.STANDARD_INPUT : queryFile)
                : query;
        List<ScriptStatement> statements = SqlScript.of(text).statements();
        if (statements.isEmpty()) throw usage("the query is empty");
        if (statements.size() > 1
                && (List.of(OutputFormat.csv, OutputFormat.csv_exact, OutputFormat.parquet)
                        .contains(format())))
            throw usage("-o " + format() + " holds one result, but there are " + statements.size() + " statements");
        return statements;
    }

    private int shell() {
        if (outputFile != null || !Terminal.OUT.isTerminal())
            throw usage("missing query; the shell opens only if the output is a terminal");
        try (SqlClient client = new SqlClient(connection.clientProperties())) {
            new SqlShell(runner(client), spec.commandLine().getErr(), format(), isVertical).run();
            return 0;
        } catch (IOException e) {
            throw new Failure("cannot use the terminal: " + e.getMessage(), e);
        }
    }

    private QueryRunner runner(SqlClient client) {
        boolean isWatched = Terminal.ERR.isTerminal();
        // A program at the other end of a pipe may print to the same terminal.
        boolean hasProgress = isWatched && (outputFile != null || !Terminal.OUT.isPipe());
        ProgressLine progress = hasProgress ? new ProgressLine(Terminal.ERR.styledWriter()) : ProgressLine.hidden();
        return new QueryRunner(
                client,
                options,
                new QueryRunner.Feedback(spec.commandLine().getErr(), progress, hasProgress || hasStats));
    }

    private boolean run(QueryRunner runner, List<ScriptStatement> statements, StopSignal stop) {
        try (ResultFile file = outputFile == null ? null : new ResultFile(outputFile)) {
            OutputStream out = file == null ? Terminal.OUT.stream() : file.stream();
            int width = file == null && Terminal.OUT.isTerminal() ? Terminal.width() : ResultTable.UNLIMITED;
            QueryRunner.Display display = new QueryRunner.Display(out, format(), width, isVertical);
            for (int i = 0; i < statements.size(); i++) {
                if (i > 0 && format().forPrograms().isEmpty()) out.write('\n');
                if (stop.isReceived() || !runner.run(statements.get(i), display)) return false;
            }
            if (file != null) file.commit();
            return true;
        } catch (IOException e) {
            // A reader such as `head` has seen enough.
            if (outputFile == null && Terminal.OUT.isPipe()) return true;
            String name = outputFile == null ? "the result" : outputFile.toString();
            throw new Failure("cannot write " + name + ": " + QueryInput.reason(e), e);
        }
    }

    private OutputFormat format() {
        if (format != null) return format;
        return Optional.ofNullable(outputFile).flatMap(OutputFormat::of).orElse(OutputFormat.table);
    }
}
