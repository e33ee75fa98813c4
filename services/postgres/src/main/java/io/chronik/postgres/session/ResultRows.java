package io.chronik.postgres.session;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.RunningQuery;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// The rows of one query, as they arrive. The query is closed with its last page, which frees its place in the
/// pool.
final class ResultRows implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int READ_AHEAD_BYTES = 256 * 1024;
    private static final int SMALL_ROW_CHARS = 16 * 1024;

    /// Throws a [PgError] if the statement must end.
    private final Runnable interruption;

    private final SessionMemory.Account memory;
    private final Queue<SqlPage> pages = new ArrayDeque<>();
    private final List<String> notes = new ArrayList<>();
    private Iterator<List<@Nullable String>> rows = Collections.emptyIterator();
    private List<SqlColumn> columns = List.of();
    private List<String> parameterTypes = List.of();
    private @Nullable RunningQuery query;
    private @Nullable PgError failure;

    /// What `memory` is charged for all pages, for the page behind `rows` among them, and for the last row.
    private long pagesBytes;

    private long openPageBytes;
    private long rowBytes;

    ResultRows(RunningQuery query, Runnable interruption, SessionMemory.Account memory) {
        this.memory = memory;
        this.query = query;
        this.interruption = interruption;
    }

    /// Text columns whose rows are known.
    ResultRows(List<String> names, List<List<@Nullable String>> known, SessionMemory.Account memory) {
        this.memory = memory;
        this.interruption = () -> {};
        this.columns =
                names.stream().map(name -> new SqlColumn(name, "VARCHAR")).toList();
        this.rows = known.iterator();
    }

    List<SqlColumn> columns() {
        while (columns.isEmpty() && isRunning()) await();
        if (columns.isEmpty() && failure != null) throw failure;
        return columns;
    }

    /// Known with the columns.
    List<String> parameterTypes() {
        return parameterTypes;
    }

    /// Null after the last row.
    @Nullable
    List<@Nullable String> next() {
        while (!rows.hasNext()) {
            rows = Collections.emptyIterator();
            hold(pagesBytes - openPageBytes, 0);
            openPageBytes = 0;
            if (!pages.isEmpty()) {
                interruption.run();
                openPageBytes = pages.element().data().length;
                rows = pages.remove().rowStream().iterator();
            } else if (isRunning()) await();
            else if (failure != null) throw failure;
            else return null;
        }
        List<@Nullable String> row = rows.next();
        long chars = 0;
        for (String cell : row) chars += cell == null ? 0 : cell.length();
        // The row and its message stay while a slow client reads.
        return hold(pagesBytes, chars < SMALL_ROW_CHARS ? 0 : 2 * chars) ? row : next();
    }

    /// Takes pages without waiting, so that a small result does not keep its query open.
    void readAhead() {
        if (pages.stream().mapToInt(page -> page.data().length).sum() < READ_AHEAD_BYTES) receive(Duration.ZERO);
    }

    boolean isRunning() {
        return query != null;
    }

    /// What the user should know about the result, once it is complete.
    List<String> takeNotes() {
        List<String> taken = List.copyOf(notes);
        notes.clear();
        return taken;
    }

    /// Ends the query. Its reader gets `reason`, and never a shorter result.
    void abort(PgError reason) {
        failure = reason;
        close();
    }

    @Override
    public void close() {
        closeQuery();
        pages.clear();
        rows = Collections.emptyIterator();
        openPageBytes = 0;
        hold(0, 0);
    }

    /// Aborts the result and returns false if there is no memory.
    private boolean hold(long forPages, long forRow) {
        long growth = forPages + forRow - pagesBytes - rowBytes;
        try {
            if (growth != 0) memory.add(growth);
        } catch (PgError full) {
            abort(full);
            return false;
        }
        pagesBytes = forPages;
        rowBytes = forRow;
        return true;
    }

    private void closeQuery() {
        if (query != null) query.close();
        query = null;
    }

    private void await() {
        interruption.run();
        receive(POLL);
    }

    private void receive(Duration wait) {
        if (query == null) return;
        SqlPage page = query.next(wait);
        if (columns.isEmpty()) columns = page.columns();
        if (!page.parameterTypes().isEmpty()) parameterTypes = page.parameterTypes();
        if (!hold(pagesBytes + page.data().length, rowBytes)) return;
        if (page.data().length > 0) pages.add(page);
        if (!page.isLast()) return;
        closeQuery();
        page.stats().topics().forEach(this::addNotes);
        if (page.error().isPresent()) failure = errorOf(page.error().get());
        else if (page.isTruncated())
            failure = new PgError(SqlState.LIMIT_EXCEEDED, "the result has more rows than the node allows");
    }

    private void addNotes(SqlStats.Topic topic) {
        String prefix = "topic " + topic.name() + ": ";
        if (topic.undecodableRecords() > 0)
            notes.add(prefix + "records that could not be decoded: " + topic.undecodableRecords());
        if (topic.mismatchedValues() > 0)
            notes.add(prefix + "values that do not fit the type of their column, and are NULL: "
                    + topic.mismatchedValues());
        topic.notes().forEach(note -> notes.add(prefix + note));
    }

    private static PgError errorOf(SqlError error) {
        return PgError.carriedBy(error).orElseGet(() -> new PgError(state(error), message(error)));
    }

    private static String message(SqlError error) {
        return error.message().contains("'//(INTERVAL")
                ? "cannot divide an interval here; cast it first, as in (a - b)::interval / 2"
                : error.message();
    }

    private static SqlState state(SqlError error) {
        return switch (error.kind()) {
            case SYNTAX -> SqlState.SYNTAX_ERROR;
            case UNKNOWN_TABLE -> SqlState.UNDEFINED_TABLE;
            case INVALID -> invalid(error.message().lines().findFirst().orElse(""));
            case NOT_SUPPORTED -> SqlState.FEATURE_NOT_SUPPORTED;
            case NOT_AUTHORIZED -> SqlState.INSUFFICIENT_PRIVILEGE;
            case OUT_OF_MEMORY -> SqlState.OUT_OF_MEMORY;
            case TIMEOUT, CANCELLED -> SqlState.QUERY_CANCELED;
            case BUSY -> SqlState.INSUFFICIENT_RESOURCES;
            case UNAVAILABLE -> SqlState.IO_ERROR;
            case ENGINE -> SqlState.INTERNAL_ERROR;
        };
    }

    /// The engine tells these apart only in its message.
    private static SqlState invalid(String message) {
        if (message.contains("Referenced column") || message.contains("have a column named"))
            return SqlState.UNDEFINED_COLUMN;
        if (message.contains("Function with name") || message.contains("No function matches"))
            return SqlState.UNDEFINED_FUNCTION;
        if (message.contains("Could not convert")) return SqlState.INVALID_TEXT;
        return message.contains("Conversion Error") || message.contains("Out of Range")
                ? SqlState.DATA_EXCEPTION
                : SqlState.INVALID_QUERY;
    }
}
