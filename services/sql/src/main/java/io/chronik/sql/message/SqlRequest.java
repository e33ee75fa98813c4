package io.chronik.sql.message;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;

/// A request of the CLI about the query of its connection. A connection has at most one query, which ends when the
/// connection closes. Each response is the next page, or only the progress if there is none within a quarter second.
public sealed interface SqlRequest {
    Extension<SqlRequest, SqlPage> EXTENSION = new Extension<>(Tags.SQL, "SQL", SqlRequest.class, SqlPage.class);

    /// Cancels the connection's previous query.
    record StartQuery(SqlQuery query) implements SqlRequest {}

    record NextPage() implements SqlRequest {}

    record CancelQuery() implements SqlRequest {}
}
