package io.chronik.sql.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.commands.output.Counted;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.TerminalEscapes;
import io.chronik.protocol.Failure;
import io.chronik.protocol.balancing.ByteSize;
import io.chronik.sql.message.ResultFormat;
import io.chronik.sql.message.ResultWriter;
import io.chronik.sql.message.SqlClient;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Runs statements one at a time, and streams their results. Only [#cancel] may be called from another thread.
final class QueryRunner {
    /// Where and how a result is printed.
    ///
    /// @param screenWidth [ResultTable#UNLIMITED] unless `out` is a terminal
    record Display(OutputStream out, OutputFormat format, int screenWidth, boolean isVertical) {}

    /// What goes to standard error besides errors and warnings.
    record Feedback(PrintWriter err, ProgressLine progress, boolean hasSummary) {}

    private final SqlClient client;
    private final QueryOptions options;
    private final Feedback feedback;
    private volatile SqlClient.@Nullable Result running;

    QueryRunner(SqlClient client, QueryOptions options, Feedback feedback) {
        this.client = client;
        this.options = options;
        this.feedback = feedback;
    }

    /// Returns whether the result is complete. If it is not, the reason has been printed.
    ///
    /// @throws IOException if the result cannot be written; the query is then cancelled
    /// @throws Failure if the node does not respond
    boolean run(ScriptStatement statement, Display display) throws IOException {
        Optional<ResultFormat> format = display.format().forPrograms();
        SqlQuery query =
                options.query(statement.text(), format.map(ResultFormat::output).orElse(SqlQuery.Output.ROWS));
        ResultTable table = new ResultTable(display.screenWidth(), display.isVertical());
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        Optional<ResultWriter> writer = format.map(chosen -> new ResultWriter(chosen, buffer));
        boolean isTerminal = display.screenWidth() != ResultTable.UNLIMITED;
        // The progress would overwrite the unfinished line of a JSON document.
        boolean isInLine = false;
        long rows = 0;
        long bytes = 0;
        try (SqlClient.Result result = client.query(query)) {
            running = result;
            SqlPage page;
            do {
                page = result.next();
                if (writer.isPresent()) writer.get().write(page);
                else buffer.writeBytes(table.add(page).getBytes(UTF_8));
                if (feedback.hasSummary() && query.output() == SqlQuery.Output.ROWS)
                    rows += page.rows().size();
                bytes += buffer.size();
                if (buffer.size() > 0 && isTerminal) isInLine = !print(buffer.toString(UTF_8), display.out());
                else buffer.writeTo(display.out());
                buffer.reset();
                display.out().flush();
                if (!isInLine && !page.isLast()) feedback.progress().show(page.stats(), display.screenWidth());
            } while (!page.isLast());
            feedback.progress().clear();
            if (isInLine) feedback.err().println();
            if (table.hasCutValues())
                warn("long values were cut to fit the terminal; -x, or \\x in the shell, shows them");
            return report(
                    statement,
                    page,
                    query.output() == SqlQuery.Output.ROWS ? Counted.of(rows, "row") : ByteSize.text(bytes));
        } finally {
            running = null;
            feedback.progress().clear();
            feedback.err().flush();
        }
    }

    /// The rows of a statement whose result is small. Empty if it fails, takes too long or is cancelled.
    List<List<@Nullable String>> lookUp(String statement, long timeoutMs) {
        SqlQuery query = new SqlQuery(
                statement, List.of(), SqlQuery.Output.ROWS, Optional.empty(), Optional.of(timeoutMs), Optional.empty());
        List<List<@Nullable String>> rows = new ArrayList<>();
        try (SqlClient.Result result = client.query(query)) {
            running = result;
            while (true) {
                SqlPage page = result.next();
                rows.addAll(page.rows());
                if (page.isLast()) return page.error().isPresent() ? List.of() : rows;
            }
        } catch (Failure _) {
            return List.of();
        } finally {
            running = null;
        }
    }

    void cancel() {
        SqlClient.Result result = running;
        if (result != null) result.cancel();
    }

    /// Returns whether the text ends its line. A terminal would get the line ends of CSV escaped.
    private boolean print(String text, OutputStream terminal) throws IOException {
        feedback.progress().clear();
        terminal.write(text.replace("\r\n", "\n").getBytes(UTF_8));
        return text.endsWith("\n");
    }

    private boolean report(ScriptStatement statement, SqlPage last, String outcome) {
        if (last.error().isPresent()) {
            // The line breaks stay, because a message may point at a place in the query.
            feedback.err()
                    .println("chronik: "
                            + TerminalEscapes.text(statement.locate(
                                    last.error().get().message().strip())));
            return false;
        }
        QueryReport.warnings(last.stats()).forEach(this::warn);
        if (last.isTruncated()) warn("the result has more rows than --max-rows allows");
        if (feedback.hasSummary()) feedback.err().println(QueryReport.summary(outcome, last.stats()));
        return true;
    }

    private void warn(String message) {
        feedback.err().println("chronik: " + TerminalEscapes.text(OneLine.of(message)));
    }
}
