package io.chronik.sql.engine;

import io.chronik.admin.scan.TopicSource;
import io.chronik.sql.copies.query.QueryCopies;

/// What one query reads, with its user's permissions. The query closes both.
public record QueryInputs(TopicSource source, QueryCopies copies) implements AutoCloseable {
    @Override
    public void close() {
        copies.close();
        source.close();
    }
}
