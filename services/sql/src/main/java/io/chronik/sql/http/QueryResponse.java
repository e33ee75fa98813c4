package io.chronik.sql.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import io.chronik.protocol.Json;
import io.chronik.sql.message.ResultFormat;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.RunningQuery;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Streams a query's result as the body of a response, and ends the query when the client leaves.
///
/// The status is held back until the result is complete or has [#HELD_BYTES], so most errors get a status of their
/// own. After a later error the connection is closed without the last chunk, unless the format can hold the error.
final class QueryResponse implements Response.Body {
    private static final int HELD_BYTES = 256 << 10;
    private static final String WARNING_HEADER = "Chronik-Warning";
    private static final int MAX_WARNING_CHARS = 2_000;
    private static final Duration WAIT = Duration.ofMillis(250);

    /// Writes the pages of one result.
    interface PageWriter {
        void write(SqlPage page) throws IOException;
    }

    private final RunningQuery query;
    private final Request request;
    private final ResultFormat format;
    private final Function<OutputStream, PageWriter> writers;
    private final Deque<SqlPage> held = new ArrayDeque<>();

    QueryResponse(
            RunningQuery query, Request request, ResultFormat format, Function<OutputStream, PageWriter> writers) {
        this.query = query;
        this.request = request;
        this.format = format;
        this.writers = writers;
    }

    /// @throws HttpError if the query fails before the response begins
    Response begin() {
        for (int bytes = 0; bytes < HELD_BYTES; ) {
            SqlPage page = nextPage();
            if (page.error().isPresent()) throw errorOf(page.error().get());
            boolean isDue = page.isLast() || format == ResultFormat.NDJSON;
            if (isDue || page.data().length > 0) held.add(page);
            if (isDue) break;
            bytes += page.data().length;
        }
        Map<String, String> headers = new HashMap<>(Map.of("X-accel-buffering", "no"));
        String notes = format.hasStats() ? "" : notesOf(held.getLast());
        if (!notes.isEmpty()) headers.put(WARNING_HEADER, printable(notes));
        return new Response(200, format.mediaType(), false, headers, this);
    }

    /// A format that cannot say which values it lacks fails instead.
    private SqlPage nextPage() {
        SqlPage page = next(query, request);
        boolean hasResult = page.error().isEmpty() && (page.isLast() || page.data().length > 0);
        if (format.hasStats() || !hasResult || page.stats().topics().stream().noneMatch(SqlStats.Topic::lacksValues))
            return page;
        return SqlPage.failed(
                new SqlError(
                        SqlError.Kind.INVALID,
                        "the result would lack values, which only the formats json and ndjson can report. "
                                + notesOf(page)),
                page.stats());
    }

    private static String notesOf(SqlPage page) {
        return page.stats().topics().stream()
                .flatMap(topic -> topic.notes().stream())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /// Notes can have the names of fields, which are any text.
    private static String printable(String notes) {
        String shown = notes.length() > MAX_WARNING_CHARS ? notes.substring(0, MAX_WARNING_CHARS) + "..." : notes;
        return shown.replaceAll("[^ -~]", "?");
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        PageWriter writer = writers.apply(out);
        while (true) {
            SqlPage page = held.isEmpty() ? nextPage() : held.remove();
            writer.write(page);
            if (page.error().isPresent() && format != ResultFormat.NDJSON) {
                // The reason is for a person. Without its closing brace, the document stays invalid.
                if (format == ResultFormat.JSON)
                    out.write(("],\"error\":" + Json.line(page.error()) + "\n").getBytes(UTF_8));
                out.flush();
                throw new IOException("the query failed after its response had begun");
            }
            if (page.isLast()) return;
            out.flush();
        }
    }

    @Override
    public void release() {
        query.close();
    }

    /// All rows of a query whose result is known to be small.
    static List<List<@Nullable String>> rowsOf(RunningQuery query, Request request) {
        List<List<@Nullable String>> rows = new ArrayList<>();
        try (query) {
            while (true) {
                SqlPage page = next(query, request);
                if (page.error().isPresent()) throw errorOf(page.error().get());
                rows.addAll(page.rows());
                if (page.isLast()) return rows;
            }
        }
    }

    private static SqlPage next(RunningQuery query, Request request) {
        if (!request.waiter().isWaiting()) query.close();
        return query.next(WAIT);
    }

    private static HttpError errorOf(SqlError error) {
        int status = switch (error.kind()) {
            case SYNTAX, INVALID, NOT_SUPPORTED -> 400;
            case NOT_AUTHORIZED -> 403;
            case UNKNOWN_TABLE -> 404;
            case OUT_OF_MEMORY -> 422;
            case BUSY -> 429;
            case ENGINE -> 500;
            case UNAVAILABLE, CANCELLED -> 503;
            // Not 408, which browsers repeat by themselves.
            case TIMEOUT -> 504;
        };
        return new HttpError(status, error.message()).withDetail("kind", error.kind());
    }
}
