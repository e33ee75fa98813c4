package io.chronik.sql.table;

import java.util.List;

/// A column of a topic. Names are unique in a table, even if case is ignored.
///
/// @param type in DuckDB's syntax, such as `STRUCT("a" BIGINT)[]`
public record TableColumn(String name, String type) {
    public static final TableColumn PARTITION = new TableColumn("_partition", "INTEGER");
    public static final TableColumn OFFSET = new TableColumn("_offset", "BIGINT");
    public static final TableColumn TIMESTAMP = new TableColumn("_timestamp", "TIMESTAMP WITH TIME ZONE");
    public static final TableColumn KEY = new TableColumn("_key", "VARCHAR");
    public static final TableColumn VALUE = new TableColumn("_value", "VARCHAR");
    public static final TableColumn HEADERS = new TableColumn("_headers", "MAP(VARCHAR, VARCHAR)");

    /// Whether the record deletes its key. Users do not see this column; it lets `latest` work without reading values.
    public static final TableColumn TOMBSTONE = new TableColumn("_tombstone", "BOOLEAN");

    /// The columns that every topic has, before its typed columns.
    public static final List<TableColumn> FIXED = List.of(PARTITION, OFFSET, TIMESTAMP, KEY, VALUE, HEADERS);

    public String quotedName() {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
