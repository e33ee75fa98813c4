package io.chronik.sql.table;

import io.chronik.admin.scan.TopicSource;
import io.chronik.sql.message.SqlStats;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.duckdb.DuckDBConnection;

/// Runs queries as the engine does, over the views `t` and `latest` of one topic.
final class TableQueries implements AutoCloseable {
    final TopicTables tables;
    final TopicTable table;

    private final DuckDBConnection connection;
    private ScanBounds bounds = ScanBounds.ALL;

    TableQueries(TopicSource source, String topic) throws SQLException {
        this(source, topic, TableCopies.NONE);
    }

    TableQueries(TopicSource source, String topic, TableCopies copies) throws SQLException {
        connection = (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:");
        run("SET TimeZone = 'UTC'");
        tables = new TopicTables(connection, source, copies, 2);
        table = tables.open(topic).orElseThrow();
    }

    TableQueries within(ScanBounds newBounds) {
        bounds = newBounds;
        return this;
    }

    /// The rows, with their cells cast to text and joined by bars.
    List<String> rows(String sql) throws SQLException {
        List<String> rows = runOnce(sql);
        return tables.widenColumns() ? rows(sql) : rows;
    }

    String row(String sql) throws SQLException {
        return String.join("\n", rows(sql));
    }

    List<String> runOnce(String sql) throws SQLException {
        if (sql.contains("FROM latest"))
            run("CREATE OR REPLACE VIEW latest AS " + table.selectLatest(bounds, _ -> true));
        else run("CREATE OR REPLACE VIEW t AS " + table.select(bounds, _ -> true));
        return run("SELECT COLUMNS(*)::VARCHAR FROM (" + sql + ")");
    }

    /// The typed columns.
    String columns() {
        return table.columns().stream()
                .skip(TableColumn.FIXED.size())
                .map(column -> column.name() + " " + column.type())
                .collect(Collectors.joining(", "));
    }

    SqlStats.Topic stats() {
        return tables.stats(0, List.of()).topics().getFirst();
    }

    List<String> run(String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) return rows;
            try (ResultSet result = statement.getResultSet()) {
                while (result.next()) {
                    StringJoiner row = new StringJoiner("|");
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) row.add(result.getString(i));
                    rows.add(row.toString());
                }
            }
        }
        return rows;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
