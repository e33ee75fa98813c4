package io.chronik.postgres.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.sql.message.Rows;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.QueryDialect;
import io.chronik.sql.protocol.RunningQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PostgresDialectTest {
    private static final SqlStats.Topic PARTLY_SURVEYED =
            new SqlStats.Topic("t", new TreeMap<>(), 0, 0, List.of("Columns may be missing."), Optional.empty());

    @Test
    void aCatalogQueryHasTheNotesOfTheSearchForColumns() {
        var session = new QueryDialect.Session("chronik", "u", 1, new TreeMap<>(Map.of("search_path", "public")));
        SqlQuery query = SqlQuery.of("SELECT attname FROM pg_attribute");

        try (RunningQuery running = new PostgresDialect().start(query, session, OneTopic::new)) {
            assertThat(running.next(Duration.ZERO).stats().topics()).containsExactly(PARTLY_SURVEYED);
        }
    }

    private record OneTopic(SqlQuery query) implements RunningQuery {
        @Override
        public SqlPage next(Duration wait) {
            Rows rows = new Rows();
            List<String> cells = List.of("t", "n", "BIGINT");
            cells.forEach(rows::add);
            List<SqlColumn> columns =
                    cells.stream().map(cell -> new SqlColumn(cell, "VARCHAR")).toList();
            boolean surveys = query.text().startsWith("SELECT table_name");
            SqlStats stats = SqlStats.NONE.plus(surveys ? List.of(PARTLY_SURVEYED) : List.of());
            return new SqlPage(columns, List.of(), rows.take(), stats, true, false, Optional.empty());
        }

        @Override
        public void close() {}
    }
}
