package io.chronik.sql.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.http.AccessLevel;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Response;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import io.chronik.sql.message.JsonCells;
import io.chronik.sql.message.ResultFormat;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The SQL routes of chronik-stream, with its names for fields and its status 400 for a failed query.
final class StreamRoutes {
    private static final long DEFAULT_LIMIT = 1_000;
    private static final long DEFAULT_TIMEOUT_S = 30;

    private StreamRoutes() {}

    static List<Route> routes(HttpQueries runner) {
        return List.of(
                route(
                        Route.post("/_sql", AccessLevel.READ, "Runs a SQL query, in the format of chronik-stream.")
                                .with(
                                        HttpQueries.QUERY,
                                        Parameter.integer("limit", "The most rows to return; 1000 by default."),
                                        Parameter.integer("timeout_secs", "The timeout in seconds; 30 by default.")),
                        call -> run(runner, call)),
                route(
                        Route.post(
                                        "/_sql/explain",
                                        AccessLevel.READ,
                                        "Returns a query's plan, in the format of chronik-stream.")
                                .with(HttpQueries.QUERY),
                        call -> json(Map.of("plan", plan(runner, call)))),
                route(
                        Route.get(
                                "/_sql/tables", AccessLevel.READ, "Lists the tables, in the format of chronik-stream."),
                        call -> json(Map.of(
                                "tables",
                                runner.tables(call).stream()
                                        .map(name -> Map.of("name", name))
                                        .toList()))),
                route(
                        Route.get(
                                        "/_sql/describe/{topic}",
                                        AccessLevel.READ,
                                        "Lists a topic's columns, in the format of chronik-stream.")
                                .with(HttpQueries.TOPIC),
                        call -> json(describe(runner, call))));
    }

    private static Route route(Route.Builder builder, Function<Call, Response> handler) {
        return builder.errors(StreamRoutes::error).raw(List.of(Route.BodyType.of(Response.JSON)), handler);
    }

    private static Response error(HttpError error) {
        Response response = error.withDetail("error_type", error.detail("kind").orElse("REQUEST"))
                .toJson();
        boolean isUnknownTable = error.detail("kind").equals(Optional.of(SqlError.Kind.UNKNOWN_TABLE));
        return isUnknownTable
                ? new Response(400, response.type(), false, response.headers(), response.body())
                : response;
    }

    private static Response json(Object value) {
        return new Response(200, Response.JSON, false, Map.of(), Response.jsonBody(value));
    }

    private static String plan(HttpQueries runner, Call call) {
        return runner.rows(call, "EXPLAIN " + call.parameters().text("query")).stream()
                .map(row -> String.valueOf(row.getLast()))
                .collect(Collectors.joining("\n"));
    }

    private static Map<String, Object> describe(HttpQueries runner, Call call) {
        List<Map<String, Object>> columns = runner.columns(call).stream()
                .<Map<String, Object>>map(column ->
                        new TreeMap<>(Map.of("name", column.name(), "data_type", column.type(), "nullable", true)))
                .toList();
        return new TreeMap<>(Map.of("table", call.parameters().text("topic"), "columns", columns));
    }

    private static Response run(HttpQueries runner, Call call) {
        JsonObject values = call.parameters();
        long timeoutS = values.number("timeout_secs", 1, Integer.MAX_VALUE).orElse(DEFAULT_TIMEOUT_S);
        SqlQuery query = new SqlQuery(
                values.text("query"),
                List.of(),
                SqlQuery.Output.ROWS,
                Optional.of(values.number("limit", 0, HttpQueries.MAX_NUMBER).orElse(DEFAULT_LIMIT)),
                Optional.of(TimeUnit.SECONDS.toMillis(timeoutS)),
                Optional.empty());
        return new QueryResponse(runner.start(call, query), call.request(), ResultFormat.JSON, RowObjects::new).begin();
    }

    private static final class RowObjects implements QueryResponse.PageWriter {
        private final OutputStream out;
        private boolean hasBegun;
        private long rowCount;

        RowObjects(OutputStream out) {
            this.out = out;
        }

        @Override
        public void write(SqlPage page) throws IOException {
            if (page.error().isPresent()) return;
            if (!hasBegun) write("{\"columns\":" + Json.line(JsonCells.uniqueNames(page.columns())) + ",\"rows\":[");
            hasBegun = true;
            for (var rows = JsonCells.objects(page); rows.hasNext(); )
                write((rowCount++ > 0 ? "," : "") + Json.line(rows.next()));
            if (page.isLast())
                write("],\"row_count\":" + rowCount + ",\"execution_time_ms\":"
                        + page.stats().elapsedMs() + ",\"truncated\":" + page.isTruncated() + ",\"stats\":"
                        + Json.line(page.stats()) + "}\n");
        }

        private void write(String text) throws IOException {
            out.write(text.getBytes(UTF_8));
        }
    }
}
