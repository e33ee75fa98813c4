package io.chronik.it.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.sql.message.SqlClient;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The complete result of a query that was sent as the CLI sends it. The cells of a row are joined by `|`.
record Outcome(List<String> received, Optional<SqlError> error) {
    static Outcome of(Map<String, Object> client, String text) {
        return of(client, SqlQuery.of(text));
    }

    static Outcome of(Map<String, Object> client, String text, long timeoutMs) {
        return of(
                client,
                new SqlQuery(
                        text,
                        List.of(),
                        SqlQuery.Output.ROWS,
                        Optional.empty(),
                        Optional.of(timeoutMs),
                        Optional.empty()));
    }

    private static Outcome of(Map<String, Object> client, SqlQuery query) {
        try (SqlClient sql = new SqlClient(client);
                SqlClient.Result result = sql.query(query)) {
            return read(result);
        }
    }

    static Outcome read(SqlClient.Result result) {
        List<String> rows = new ArrayList<>();
        while (true) {
            SqlPage page = result.next();
            page.rows()
                    .forEach(row -> rows.add(row.stream().map(String::valueOf).collect(Collectors.joining("|"))));
            if (page.isLast()) return new Outcome(rows, page.error());
        }
    }

    List<String> rows() {
        assertThat(error).isEmpty();
        return received;
    }

    /// The message of the error, which must be of this kind.
    String failure(SqlError.Kind kind) {
        assertThat(error.map(SqlError::kind)).as(toString()).contains(kind);
        return error.orElseThrow().message();
    }
}
