package io.chronik.postgres.catalog;

import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.QueryCall;
import io.chronik.sql.protocol.RunningQuery;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Asks the engine for the topics and their columns. Its error becomes a [QueryRejected].
///
/// @param noted collects the topics that have notes, such as that their list of columns may be incomplete
record EngineTopics(Function<SqlQuery, RunningQuery> engine, List<SqlStats.Topic> noted) implements Catalog.Topics {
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

    private List<List<String>> rows(String text) {
        List<List<String>> rows = new ArrayList<>();
        try (RunningQuery query = engine.apply(SqlQuery.of(text))) {
            while (true) {
                SqlPage page = query.next(QueryCall.WAIT);
                Optional<SqlError> error = page.error();
                if (error.isPresent())
                    throw new QueryRejected(error.get().kind(), error.get().message());
                for (var row : page.rows())
                    rows.add(row.stream().map(Objects::toString).toList());
                if (!page.isLast()) continue;
                for (SqlStats.Topic topic : page.stats().topics())
                    if (!topic.notes().isEmpty()) noted.add(topic);
                return rows;
            }
        }
    }
}
