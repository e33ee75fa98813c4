package io.chronik.admin.sql;

import io.chronik.admin.extension.Extension;

/// A request of the CLI about the query of its connection. A connection has at most one query, which ends when the
/// connection closes. Each response is the next page, or only the progress if there is none within a quarter second.
public sealed interface SqlRequest {
    int TAG = 30_100;

    Extension<SqlRequest, SqlPage> EXTENSION = new Extension<>(TAG, "SQL", SqlRequest.class, SqlPage.class);

    /// Cancels the connection's previous query.
    record StartQuery(SqlQuery query) implements SqlRequest {}

    record NextPage() implements SqlRequest {}

    record CancelQuery() implements SqlRequest {}
}
