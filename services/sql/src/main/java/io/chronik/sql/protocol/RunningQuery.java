package io.chronik.sql.protocol;

import io.chronik.sql.message.SqlPage;
import java.time.Duration;

/// A query whose result is read page by page. It runs only a few pages ahead of its reader.
public interface RunningQuery extends AutoCloseable {
    /// Returns as soon as there is data or the query has ended, and otherwise after `wait` with its progress. A
    /// failure of the query is in the last page, and is never thrown. One thread at a time.
    SqlPage next(Duration wait);

    /// Cancels the query unless it has ended, and frees its resources. Any thread, any number of times. A waiting or
    /// later [#next] returns the error CANCELLED.
    @Override
    void close();
}
