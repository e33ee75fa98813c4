package io.chronik.sql.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.List;
import org.duckdb.ChronikDriverGaps;
import org.duckdb.DuckDBChunkedResult;
import org.junit.jupiter.api.Test;

/// The contract of [ChronikDriverGaps] with DuckDB's driver.
class DriverGapsTest {
    @Test
    void anErrorWithinAStreamedResultIsNotItsEnd() throws SQLException {
        String query = "SELECT CASE WHEN range < 5_000_000 THEN range ELSE error('late') END FROM range(6_000_000)";
        try (var database = new QueryDatabase();
                var statement = database.prepare(query, List.of());
                var result = statement.query()) {
            assertThatThrownBy(() -> drain(result))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("late");
        }
    }

    @Test
    void aStreamedResultCanBeInterrupted() throws SQLException {
        try (var database = new QueryDatabase();
                var statement = database.prepare("FROM range(100_000_000)", List.of());
                var result = statement.query()) {
            database.interrupt();

            assertThatThrownBy(() -> drain(result))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("Interrupted");
        }
    }

    private static void drain(DuckDBChunkedResult result) throws SQLException {
        while (ChronikDriverGaps.nextChunk(result)) {
            // The rows do not matter.
        }
    }
}
