package io.chronik.sql;

import io.chronik.api.authorization.Caller;
import io.chronik.host.isolation.FeatureFailure;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.FailedQuery;
import io.chronik.sql.protocol.RunningQuery;
import io.chronik.sql.protocol.SqlQueries;
import io.chronik.sql.protocol.SubmittedQuery;
import java.time.Duration;
import java.util.function.Supplier;

/// Ends the queries of all interfaces with the cause when SQL fails, including those that are running.
record GuardedQueries(Supplier<? extends SqlQueries> queries, FeatureGuard guard) implements SqlQueries {
    @Override
    public RunningQuery start(Caller caller, SubmittedQuery query) {
        try {
            guard.requireEnabled();
            return new Guarded(queries.get().start(caller, query), guard);
        } catch (RuntimeException | Error failure) {
            return new FailedQuery(pageOf(guard.onRequestFailed(failure)));
        }
    }

    private static SqlPage pageOf(FeatureFailure failure) {
        SqlError.Kind kind = failure.isDisabled() ? SqlError.Kind.UNAVAILABLE : SqlError.Kind.ENGINE;
        return SqlPage.failed(new SqlError(kind, String.valueOf(failure.getMessage())), SqlStats.NONE);
    }

    private record Guarded(RunningQuery query, FeatureGuard guard) implements RunningQuery {
        @Override
        public SqlPage next(Duration wait) {
            try {
                SqlPage page = query.next(wait);
                guard.requireEnabled();
                return page;
            } catch (RuntimeException | Error failure) {
                query.close();
                return pageOf(guard.onRequestFailed(failure));
            }
        }

        @Override
        public void close() {
            query.close();
        }
    }
}
