package io.chronik.postgres.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.message.Rows;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.RunningQuery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResultRowsTest {
    private final SessionMemory memory = new SessionMemory(0);

    @Test
    void unreadResultsShareTheMemoryOfAllSessions() {
        SqlPage page = page(1 << 20);
        List<ResultRows> cursors = Stream.generate(() -> cursor(page)).limit(60).toList();

        assertThatThrownBy(cursors.getLast()::next)
                .isInstanceOfSatisfying(
                        PgError.class, e -> assertThat(e.state()).isEqualTo(SqlState.OUT_OF_MEMORY));

        cursors.forEach(ResultRows::close);
        for (int i = 0; i < 60; i++) {
            ResultRows read = cursor(page);
            assertThat(read.next()).hasSize(1);
            assertThat(read.next()).isNull();
        }
    }

    @Test
    void aRowCountsWhileItIsSent() {
        SqlPage page = page(10 << 20);
        assertThat(cursor(page).next()).hasSize(1);

        assertThatThrownBy(cursor(page)::next).hasMessageContaining("48 MiB");
    }

    private ResultRows cursor(SqlPage page) {
        ResultRows rows = new ResultRows(new OnePage(page), () -> {}, memory.newAccount());
        rows.readAhead();
        return rows;
    }

    private static SqlPage page(int chars) {
        Rows rows = new Rows();
        rows.add("x".repeat(chars));
        List<SqlColumn> columns = List.of(new SqlColumn("x", "VARCHAR"));
        return new SqlPage(columns, List.of(), rows.take(), SqlStats.NONE, true, false, Optional.empty());
    }

    private record OnePage(SqlPage page) implements RunningQuery {
        @Override
        public SqlPage next(Duration wait) {
            return page;
        }

        @Override
        public void close() {}
    }
}
