package io.chronik.sql.protocol;

import io.chronik.sql.message.SqlQuery;
import java.util.Map;
import java.util.function.Function;

/// Rewrites the queries of a [QueryPort] for the engine. Its module names it in `META-INF/services`. It runs only in
/// the query's child, which the node kills if the rewrite outlasts the query or exceeds its memory.
public interface QueryDialect {
    /// What the meaning of a query depends on, besides the topics.
    record Session(String database, String user, int processId, Map<String, String> settings) {}

    /// Blocks until the rewritten query has started, or is rejected.
    ///
    /// @param engine ends its previous query, and starts one in DuckDB's SQL as the same user
    RunningQuery start(SqlQuery query, Session session, Function<SqlQuery, RunningQuery> engine);
}
