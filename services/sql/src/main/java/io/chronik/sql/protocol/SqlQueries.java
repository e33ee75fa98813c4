package io.chronik.sql.protocol;

import io.chronik.api.authorization.Caller;
import io.chronik.sql.message.SqlQuery;
import java.util.Optional;

/// The queries of one node, for all ways of asking. Thread-safe.
public interface SqlQueries {
    /// Authorizes, audits and queues the query, which reads with the caller's ACLs and quotas. Does not wait for it.
    RunningQuery start(Caller caller, SubmittedQuery query);

    /// Starts a query in DuckDB's SQL.
    default RunningQuery start(Caller caller, SqlQuery query) {
        return start(caller, new SubmittedQuery(query, Optional.empty()));
    }
}
