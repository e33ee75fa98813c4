package io.chronik.sql.table;

import io.chronik.admin.Failure;
import io.chronik.admin.scan.TopicSource;
import io.chronik.admin.sql.SqlStats;
import java.sql.SQLException;
import java.util.Optional;
import org.duckdb.DuckDBConnection;

/// The topics of one query. [#stats], [#failure] and [#cancel] are thread-safe; one thread calls the other methods.
public final class TopicTables {
    /// The table function that the SQL texts call.
    public static final String FUNCTION = "chronik_scan";

    private final TopicSource source;

    /// Registers the table function.
    public TopicTables(DuckDBConnection connection, TopicSource source, TableCopies copies) throws SQLException {
        this.source = source;
    }

    /// The same object for the same name, and empty if there is no topic of exactly this name.
    ///
    /// @throws Failure if the principal may not read the topic
    public Optional<TopicTable> open(String name) {
        return source.find(name).map(_ -> {
            throw new Failure("Topics cannot be read as tables yet.");
        });
    }

    /// Call this when the first rows are ready, before any is sent. If it returns true, the scans have met values
    /// that need wider column types, such as 1.5 among integers: get the SQL texts again, and run the query again.
    /// The end offsets stay, and the counts start from zero. It returns true at most three times. Without a rerun,
    /// such values are NULL and counted.
    public boolean widenColumns() {
        return false;
    }

    /// Call this when DuckDB does not know a column or a field of a struct. It searches the open topics for a field
    /// of this name that their samples missed. If it returns true, get the SQL texts again, and run the query
    /// again.
    public boolean findField(String name) {
        return false;
    }

    /// Why a scan failed. If there is one, report it instead of DuckDB's error.
    public Optional<Failure> failure() {
        return Optional.empty();
    }

    public SqlStats stats(long elapsedMs) {
        return SqlStats.NONE;
    }

    /// Makes running and later reads fail at once.
    public void cancel() {}
}
