package io.chronik.postgres.session;

import io.chronik.api.authorization.Caller;
import io.chronik.postgres.catalog.SessionFacts;
import io.chronik.postgres.syntax.PgCommand;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlQuery.Argument;
import io.chronik.sql.message.SqlQuery.Output;
import io.chronik.sql.protocol.QueryDialect;
import io.chronik.sql.protocol.SqlQueries;
import io.chronik.sql.protocol.SubmittedQuery;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Starts the queries of one session as its user.
record SessionQueries(
        SqlQueries queries,
        Supplier<Caller> caller,
        Supplier<SessionFacts> facts,
        Runnable interruption,
        SessionMemory.Account results) {
    ResultRows start(PgCommand.Query query, List<Argument> arguments, Output output) {
        interruption.run();
        SessionFacts now = facts.get();
        var session = new QueryDialect.Session(now.database(), now.user(), now.processId(), now.settings());
        SqlQuery sql = new SqlQuery(
                query.text(),
                arguments,
                output,
                Optional.empty(),
                Optional.empty(),
                Optional.of(now.setting("TimeZone")));
        return new ResultRows(
                queries.start(caller.get(), new SubmittedQuery(sql, Optional.of(session))), interruption, results);
    }

    /// Reads to the end, because closing a query before its last page would cancel it.
    static ResultRows complete(ResultRows result) {
        while (result.next() != null) {}
        return result;
    }
}
