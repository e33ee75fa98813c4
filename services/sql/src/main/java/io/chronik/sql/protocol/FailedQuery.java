package io.chronik.sql.protocol;

import io.chronik.sql.message.SqlPage;
import java.time.Duration;

/// A query that did not start. Its only page has the error.
public record FailedQuery(SqlPage page) implements RunningQuery {
    @Override
    public SqlPage next(Duration wait) {
        return page;
    }

    @Override
    public void close() {}
}
