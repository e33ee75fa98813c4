package io.chronik.postgres.session;

import io.chronik.api.authorization.Caller;
import io.chronik.postgres.catalog.Catalog;
import io.chronik.postgres.catalog.SessionFacts;
import io.chronik.postgres.catalog.Translation;
import io.chronik.postgres.syntax.PgCommand;
import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlQuery.Argument;
import io.chronik.sql.message.SqlQuery.Output;
import io.chronik.sql.protocol.RunningQuery;
import io.chronik.sql.protocol.SqlQueries;
import io.chronik.sql.syntax.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Starts the queries of one session as its user, including those that fill the catalog.
record SessionQueries(SqlQueries queries, Supplier<Caller> caller, Supplier<SessionFacts> facts, Runnable interruption)
        implements Catalog.Topics {
    ResultRows start(PgCommand.Query query, List<Argument> arguments, Output output) {
        SqlText sql = SqlText.of(query.text());
        if (sql.parameterCount() > arguments.size())
            throw new PgError(SqlState.INVALID_QUERY, "there is no value for the parameter $" + sql.parameterCount());
        Translation.Result translated = Translation.of(
                sql, arguments.subList(0, sql.parameterCount()), facts.get(), this, output != Output.COLUMNS);
        return new ResultRows(
                start(translated.text(), translated.arguments(), output), interruption, translated.usesCatalog());
    }

    @Override
    public List<String> names() {
        return rows("SHOW TABLES").stream().map(List::getFirst).toList();
    }

    /// The engine applies a list of literals before it looks for columns.
    @Override
    public Map<String, List<SqlColumn>> columns(List<String> topics) {
        Map<String, List<SqlColumn>> all = new HashMap<>();
        String names = topics.stream().map(SqlNames::literal).collect(Collectors.joining(", "));
        for (List<String> row : rows("SELECT table_name, column_name, data_type FROM information_schema.columns"
                + " WHERE table_name IN (" + names + ") AND table_schema <> 'latest' ORDER BY ordinal_position"))
            all.computeIfAbsent(row.get(0), _ -> new ArrayList<>()).add(new SqlColumn(row.get(1), row.get(2)));
        return all;
    }

    /// Reads to the end, because closing a query before its last page would cancel it.
    static ResultRows complete(ResultRows result) {
        while (result.next() != null) {}
        return result;
    }

    private List<List<String>> rows(String text) {
        List<List<String>> rows = new ArrayList<>();
        try (ResultRows result = new ResultRows(start(text, List.of(), Output.ROWS), interruption, false)) {
            for (var row = result.next(); row != null; row = result.next())
                rows.add(row.stream().map(Objects::toString).toList());
        }
        return rows;
    }

    private RunningQuery start(String text, List<Argument> arguments, Output output) {
        interruption.run();
        SqlQuery query = new SqlQuery(
                text,
                arguments,
                output,
                Optional.empty(),
                Optional.empty(),
                Optional.of(facts.get().setting("TimeZone")));
        return queries.start(caller.get(), query);
    }
}
