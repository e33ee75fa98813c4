package io.chronik.sql.protocol;

import io.chronik.sql.message.SqlQuery;
import java.util.Optional;

/// A query as its client wrote it.
///
/// @param session present if the text is for the [QueryDialect]
public record SubmittedQuery(SqlQuery query, Optional<QueryDialect.Session> session) {}
