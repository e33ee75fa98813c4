package io.chronik.postgres.catalog;

import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.FailedQuery;
import io.chronik.sql.protocol.QueryDialect;
import io.chronik.sql.protocol.RunningQuery;
import io.chronik.sql.syntax.QueryRejected;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Runs the [Translation] in a query's child. Its time and memory are not linear in the text, so the node never does.
public final class PostgresDialect implements QueryDialect {
    @Override
    public RunningQuery start(SqlQuery query, Session session, Function<SqlQuery, RunningQuery> engine) {
        List<SqlStats.Topic> noted = new ArrayList<>();
        Translation.Result result;
        try {
            result = translate(query, session, new EngineTopics(engine, noted));
        } catch (QueryRejected e) {
            return failed(e.error());
        } catch (PgError e) {
            return failed(e.toSqlError());
        } catch (StackOverflowError _) {
            return failed(PgError.tooComplex().toSqlError());
        }
        RunningQuery running = engine.apply(new SqlQuery(
                result.text(),
                result.arguments(),
                query.output(),
                query.maxRows(),
                query.timeoutMs(),
                query.timeZone()));
        return result.usesCatalog() ? new CatalogQuery(running, noted) : running;
    }

    private static Translation.Result translate(SqlQuery query, Session session, Catalog.Topics topics) {
        SqlText sql = SqlText.of(query.text());
        int count = sql.parameterCount();
        if (count > query.parameters().size())
            throw new PgError(SqlState.INVALID_QUERY, "there is no value for the parameter $" + count);
        SortedMap<String, String> settings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        settings.putAll(session.settings());
        SessionFacts facts = new SessionFacts(session.database(), session.user(), session.processId(), settings);
        return Translation.of(
                sql, query.parameters().subList(0, count), facts, topics, query.output() != SqlQuery.Output.COLUMNS);
    }

    private static RunningQuery failed(SqlError error) {
        return new FailedQuery(SqlPage.failed(error, SqlStats.NONE));
    }

    /// In its result, the engine's `UINTEGER` stands for `oid`.
    private record CatalogQuery(RunningQuery query, List<SqlStats.Topic> noted) implements RunningQuery {
        @Override
        public SqlPage next(Duration wait) {
            SqlPage page = query.next(wait);
            List<SqlColumn> columns = page.columns().stream()
                    .map(column -> new SqlColumn(column.name(), column.type().replaceFirst("^UINTEGER", "OID")))
                    .toList();
            return new SqlPage(
                    columns,
                    page.parameterTypes(),
                    page.data(),
                    page.isLast() ? page.stats().plus(noted) : page.stats(),
                    page.isLast(),
                    page.isTruncated(),
                    page.error());
        }

        @Override
        public void close() {
            query.close();
        }
    }
}
