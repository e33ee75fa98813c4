package io.chronik.sql.engine;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.chronik.protocol.Failure;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.jspecify.annotations.Nullable;

/// Takes one query from its text to its last page, on the calling thread. [#stats] and [#interrupt] are thread-safe.
final class QueryExecution {
    private static final int MAX_RUNS = 20;
    private static final String MICROSECONDS = "Times in nanoseconds were compared and computed with in microseconds."
            + " epoch_ns() has all their digits.";
    private static final String ROUNDED =
            "A record has a fraction with more digits than a DOUBLE holds, and JSON functions"
                    + " round those. Its column, and the text of _value, have all digits.";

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
    private boolean mayStopEarly;
    private boolean hasAllColumns;
    private volatile boolean usesMicroseconds;
    private volatile boolean parsesJson;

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
            TopicTables opened =
                    new TopicTables(database.connection(), inputs.source(), inputs.copies(), limits.threads());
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

    /// The query runs again whenever its topics turn out to have more fields or wider types.
    private Optional<SqlError> run(UserStatement.Action action, QueryBinder binder, TopicTables opened)
            throws SQLException, IOException {
        mayStopEarly = query.maxRows().isPresent() || binder.mayStopEarly();
        parsesJson = binder.parsesJson();
        for (int runs = 1; !isInterrupted; runs++) {
            try {
                Optional<SqlError> error = runOnce(action, binder, opened);
                if (!mustRerun) return error;
            } catch (Failure e) {
                if (hasSent || runs >= MAX_RUNS || !EngineErrors.isCausedBy(e, OffsetOutOfRangeException.class))
                    throw e;
                opened.reopen();
            }
            if (runs >= MAX_RUNS) throw new Failure("the columns of the query's topics do not settle");
            database.rollBack();
        }
        return Optional.empty();
    }

    private Optional<SqlError> runOnce(UserStatement.Action action, QueryBinder binder, TopicTables opened)
            throws SQLException, IOException {
        BoundQuery bound = binder.bind(hasAllColumns);
        boolean describes =
                query.output() == SqlQuery.Output.COLUMNS || query.output() == SqlQuery.Output.DESCRIBED_ROWS;
        // A description must hold for any run of the statement, however early that stops.
        mustRerun = describes
                ? opened.survey(_ -> true, TopicTables.SURVEY_BYTES, false)
                : !mayStopEarly && opened.recall();
        if (mustRerun) return Optional.empty();
        ResultReader reader = new ResultReader(database, bound, query.maxRows(), part -> send(action, part, opened));
        try {
            read(action, reader);
            return Optional.empty();
        } catch (SQLException | IllegalStateException e) {
            failIfScanFailed(opened);
            EngineErrors error = new EngineErrors(e);
            mustRerun = !hasSent && !isInterrupted && adapt(error, binder, opened);
            if (mustRerun) return Optional.empty();
            if (error.mayBeFromFile() && !isInterrupted) inputs.copies().suspect();
            SqlError found = error.error(limits, requireNonNull(directory.getParent()), reader::placeOf);
            List<String> notes = error.mayBeFromTypes() ? opened.columnNotes() : List.of();
            return Optional.of(
                    notes.isEmpty()
                            ? found
                            : new SqlError(found.kind(), found.message() + " " + String.join(" ", notes)));
        }
    }

    /// Returns whether another run can avoid the error.
    private boolean adapt(EngineErrors error, QueryBinder binder, TopicTables opened) {
        if (opened.widenColumns()) return true;
        // DuckDB decodes 2,048 rows of a copy at once, however large they are. The scan of the log limits their bytes.
        if (error.isOutOfMemory()) return opened.avoidCopies();
        if (error.rejectsNanoseconds() && binder.computeInMicroseconds(opened.nanosecondNames())) {
            usesMicroseconds = true;
            opened.restart();
            return true;
        }
        if (!error.mayBeFromTypes()) return false;
        if (opened.survey(_ -> true, TopicTables.SURVEY_BYTES, false)) return true;
        if (error.unknownField().isEmpty()) return false;
        if (opened.findField()) {
            hasAllColumns = false;
            return true;
        }
        if (hasAllColumns) return false;
        hasAllColumns = true;
        opened.restart();
        return true;
    }

    private void read(UserStatement.Action action, ResultReader reader) throws SQLException, IOException {
        if (query.output() == SqlQuery.Output.COLUMNS) reader.describe(action);
        else if (action != UserStatement.Action.RUN) reader.explain(action == UserStatement.Action.EXPLAIN_ANALYZE);
        else if (query.output() == SqlQuery.Output.PARQUET) reader.readParquet(output());
        else reader.readRows();
    }

    private boolean send(UserStatement.Action action, ResultReader.Part part, TopicTables opened) {
        failIfScanFailed(opened);
        if (!hasSent || part.isLast()) inputs.copies().requireIntact();
        if (hasSent && opened.isOutdated())
            throw QueryRejected.notSupported("a record needs other columns than the rows that were already sent;"
                    + " add ORDER BY _partition, _offset, so that the query reads all records before it returns any");
        mustRerun = !hasSent && (opened.widenColumns() || surveyUnread(action, part, opened));
        if (mustRerun) return false;
        hasSent = true;
        return sink.accept(part);
    }

    /// Before the first rows fix the columns, looks at records that the scans have not read.
    /// Returns whether the columns have changed.
    private boolean surveyUnread(UserStatement.Action action, ResultReader.Part part, TopicTables opened) {
        if (action != UserStatement.Action.RUN || query.output() == SqlQuery.Output.COLUMNS) return false;
        // DuckDB skips a scan whose rows do not matter for the columns that it was given.
        if (part.isLast() || query.output() == SqlQuery.Output.PARQUET)
            return opened.survey(share -> share == 0 || !mayStopEarly, TopicTables.SURVEY_BYTES, true);
        // A topic that has needed other columns is likely to need more.
        return opened.survey(
                _ -> true, opened.hasWidened() && !mayStopEarly ? Long.MAX_VALUE : TopicTables.SURVEY_BYTES, false);
    }

    private static void failIfScanFailed(TopicTables opened) {
        Optional<Failure> failure = opened.failure();
        if (failure.isPresent()) throw failure.get();
    }

    SqlStats stats(long elapsedMs) {
        TopicTables opened = tables;
        if (opened == null) return new SqlStats(elapsedMs, 0, 0, 0, 0, 0, List.of());
        List<String> notes = new ArrayList<>();
        if (usesMicroseconds) notes.add(MICROSECONDS);
        if (parsesJson && opened.hasReadLongFraction()) notes.add(ROUNDED);
        return opened.stats(elapsedMs, notes);
    }

    /// Must be repeated until [#run] returns, because DuckDB forgets an interrupt when a statement starts.
    void interrupt() {
        isInterrupted = true;
        TopicTables opened = tables;
        if (opened != null) opened.cancel();
        database.interrupt();
    }
}
