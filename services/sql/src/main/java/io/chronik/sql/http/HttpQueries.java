package io.chronik.sql.http;

import static java.util.Objects.requireNonNull;

import io.chronik.api.authorization.Caller;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.protocol.RunningQuery;
import io.chronik.sql.protocol.SqlQueries;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs queries in the name of an HTTP client.
record HttpQueries(Supplier<SqlQueries> queries) {
    static final long MAX_NUMBER = 999_999_999_999_999L;
    static final Parameter QUERY = Parameter.of("query", Parameter.Type.LONG_TEXT, "One SQL statement.")
            .required();
    static final Parameter TOPIC = Parameter.text("topic", "The name of the topic.");

    RunningQuery start(Call call, SqlQuery query) {
        return queries.get()
                .start(Caller.ofHttp(call.principal(), call.request().client().address()), query);
    }

    List<String> tables(Call call) {
        return rows(call, "SHOW TABLES").stream()
                .map(row -> requireNonNull(row.getFirst()))
                .toList();
    }

    /// The columns of the topic that the call names.
    List<SqlColumn> columns(Call call) {
        String topic = call.parameters().text("topic");
        return rows(call, "DESCRIBE \"" + topic.replace("\"", "\"\"") + "\"").stream()
                .map(row -> new SqlColumn(requireNonNull(row.get(0)), requireNonNull(row.get(1))))
                .toList();
    }

    /// Use it only for statements whose result is small.
    List<List<@Nullable String>> rows(Call call, String statement) {
        return QueryResponse.rowsOf(start(call, SqlQuery.of(statement)), call.request());
    }
}
