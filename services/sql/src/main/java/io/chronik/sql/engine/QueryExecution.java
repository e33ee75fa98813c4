package io.chronik.sql.engine;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.chronik.admin.Failure;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.QueryLimits;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.UserStatement;
import io.chronik.sql.table.TopicTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Takes one query from its text to its last page, on the calling thread. [#stats] and [#interrupt] are thread-safe.
final class QueryExecution {
    private static final int MAX_FIELD_SEARCHES = 8;

    private final QueryDatabase database;
    private final QueryInputs inputs;
    private final SqlQuery query;
    private final QueryLimits limits;
    private final Path directory;
    private final ResultReader.Sink sink;
    private volatile @Nullable TopicTables tables;
    private volatile boolean isInterrupted;
    private boolean hasSent;
    private boolean mustRerun;

    /// @param directory for the query's temporary files
    QueryExecution(
            QueryDatabase database,
            QueryInputs inputs,
            SqlQuery query,
            QueryLimits limits,
            Path directory,
            ResultReader.Sink sink) {
        this.database = database;
        this.inputs = inputs;
        this.query = query;
        this.limits = limits;
        this.directory = directory;
        this.sink = sink;
    }

    /// Where the result is written if it is a Parquet file.
    Path output() {
        return directory.resolve("output");
    }

    /// Returns the error, unless the sink has had the last part or wants no more.
    Optional<SqlError> run() {
        try {
            UserStatement statement = UserStatement.of(query.text());
            if (statement.action() != UserStatement.Action.RUN && query.output() == SqlQuery.Output.PARQUET)
                throw QueryRejected.notSupported("the result of EXPLAIN cannot be a Parquet file");
            Files.createDirectories(directory);
            database.confine(
                    limits,
                    query.timeZone(),
                    directory.resolve("spill"),
                    List.of(inputs.copies().directory(), output()));
            TopicTables opened = new TopicTables(database.connection(), inputs.source(), inputs.copies());
            tables = opened;
            return run(
                    statement.action(),
                    new QueryBinder(database, inputs.source(), opened, statement.query(), query),
                    opened);
        } catch (QueryRejected e) {
            return Optional.of(e.error());
        } catch (Failure e) {
            return Optional.of(EngineErrors.of(e));
        } catch (SQLException e) {
            return Optional.of(
                    new EngineErrors(e).error(limits, requireNonNull(directory.getParent()), _ -> Optional.empty()));
        } catch (StreamConstraintsException | StackOverflowError _) {
            return Optional.of(
                    new SqlError(SqlError.Kind.NOT_SUPPORTED, "the query is too large or too deeply nested"));
        } catch (IOException e) {
            return Optional.of(new SqlError(SqlError.Kind.ENGINE, "cannot use the query's temporary files: " + e));
        }
    }

    /// Columns come from a sample, so the query runs again if the topic turns out to have more fields or wider types.
    private Optional<SqlError> run(UserStatement.Action action, QueryBinder binder, TopicTables opened)
            throws SQLException, IOException {
        Set<String> searched = new HashSet<>();
        boolean hasAllColumns = false;
        while (!isInterrupted) {
            mustRerun = false;
            ResultReader reader =
                    new ResultReader(database, binder.bind(hasAllColumns), query.maxRows(), part -> send(part, opened));
            try {
                read(action, reader);
                if (!mustRerun) break;
            } catch (SQLException | IllegalStateException e) {
                failIfScanFailed(opened);
                EngineErrors error = new EngineErrors(e);
                Optional<String> field = hasSent ? Optional.empty() : error.unknownField();
                if (field.isPresent() && !hasAllColumns) {
                    hasAllColumns = true;
                } else if (field.isPresent()
                        && searched.size() < MAX_FIELD_SEARCHES
                        && searched.add(field.get())
                        && opened.findField(field.get())) {
                    hasAllColumns = false;
                } else if (hasSent || !error.rejectsText() || !opened.findTypes()) {
                    if (error.mayBeFromFile() && !isInterrupted) inputs.copies().suspect();
                    return Optional.of(error.error(limits, requireNonNull(directory.getParent()), reader::placeOf));
                }
            }
            database.execute("ROLLBACK");
        }
        return Optional.empty();
    }

    private void read(UserStatement.Action action, ResultReader reader) throws SQLException, IOException {
        if (query.output() == SqlQuery.Output.COLUMNS) reader.describe(action);
        else if (action != UserStatement.Action.RUN) reader.explain(action == UserStatement.Action.EXPLAIN_ANALYZE);
        else if (query.output() == SqlQuery.Output.PARQUET) reader.readParquet(output());
        else reader.readRows();
    }

    private boolean send(ResultReader.Part part, TopicTables opened) {
        failIfScanFailed(opened);
        if (!hasSent || part.isLast()) inputs.copies().requireIntact();
        mustRerun = !hasSent && opened.widenColumns();
        if (mustRerun) return false;
        hasSent = true;
        return sink.accept(part);
    }

    private static void failIfScanFailed(TopicTables opened) {
        Optional<Failure> failure = opened.failure();
        if (failure.isPresent()) throw failure.get();
    }

    SqlStats stats(long elapsedMs) {
        TopicTables opened = tables;
        return opened == null ? new SqlStats(elapsedMs, 0, 0, 0, 0, 0, List.of()) : opened.stats(elapsedMs);
    }

    /// Must be repeated until [#run] returns, because DuckDB forgets an interrupt when a statement starts.
    void interrupt() {
        isInterrupted = true;
        TopicTables opened = tables;
        if (opened != null) opened.cancel();
        database.interrupt();
    }
}
