package io.chronik.sql.engine;

import io.chronik.sql.message.CellKind;
import io.chronik.sql.message.Rows;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.UserStatement;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.duckdb.ChronikDriverGaps;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBReadableVector;

/// Runs a [BoundQuery], and cuts its result into pages.
final class ResultReader {
    static final String PARQUET_FILE = "result.parquet";

    private static final int PAGE_BYTES = 1 << 20;
    /// A page must fit into a message to the node.
    private static final int MAX_ROW_BYTES = 16 << 20;
    private static final long MAX_ROWS = Long.MAX_VALUE / 4;

    /// Takes the parts of a result.
    interface Sink {
        /// Blocks until the reader wants more. False if the run is to be abandoned.
        boolean accept(Part part);
    }

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Part(
            List<SqlColumn> columns, List<String> parameterTypes, byte[] data, boolean isLast, boolean isTruncated) {}

    private final QueryDatabase database;
    private final BoundQuery query;
    private final long maxRows;
    private final Sink sink;
    /// What precedes the user's query in the current statement.
    private String prefix = "";

    ResultReader(QueryDatabase database, BoundQuery query, Optional<Long> maxRows, Sink sink) {
        this.database = database;
        this.query = query;
        this.maxRows = Math.clamp(maxRows.orElse(MAX_ROWS), 0, MAX_ROWS);
        this.sink = sink;
    }

    /// Where an error of the last statement is in the user's text.
    Optional<String> placeOf(int byteOffset) {
        return query.placeOf(prefix, byteOffset);
    }

    private String statement(String before, String after) {
        prefix = before;
        return before + query.sql() + after;
    }

    /// One more row than wanted tells whether the result is cut.
    private String limit() {
        return maxRows == MAX_ROWS ? "" : " LIMIT " + (maxRows + 1);
    }

    List<SqlColumn> columns() throws SQLException {
        return database.rows(statement("DESCRIBE ", ""), query.parameters().values()).stream()
                .map(row -> new SqlColumn(
                        BoundQuery.withoutSchemas(row.get(0)), row.get(1).equals("\"NULL\"") ? "VARCHAR" : row.get(1)))
                .toList();
    }

    void describe(UserStatement.Action action) throws SQLException {
        List<SqlColumn> columns = columns();
        try (var statement = database.prepare(statement("SELECT * FROM ", ""), List.of())) {
            List<String> types = query.parameters().types(statement.getParameterMetaData());
            sink.accept(new Part(
                    action == UserStatement.Action.RUN ? columns : planColumns(), types, new byte[0], true, false));
        }
    }

    private static List<SqlColumn> planColumns() {
        return List.of(new SqlColumn("explain_key", "VARCHAR"), new SqlColumn("explain_value", "VARCHAR"));
    }

    void explain(boolean isAnalyzed) throws SQLException {
        List<List<String>> plan = new ArrayList<>(database.rows(
                statement(isAnalyzed ? "EXPLAIN ANALYZE SELECT * FROM " : "EXPLAIN SELECT * FROM ", ""),
                query.parameters().values()));
        query.scans().forEach(scan -> plan.add(List.of("topic_scan", scan)));
        Rows rows = new Rows();
        plan.stream().limit(maxRows).flatMap(List::stream).forEach(cell -> rows.add(BoundQuery.withoutSchemas(cell)));
        sink.accept(new Part(planColumns(), List.of(), rows.take(), true, plan.size() > maxRows));
    }

    void readRows() throws SQLException {
        List<SqlColumn> columns = columns();
        String cells = IntStream.range(0, columns.size())
                .mapToObj(i ->
                        isNested(columns.get(i)) ? "to_json(#" + (i + 1) + ")::VARCHAR" : "#" + (i + 1) + "::VARCHAR")
                .collect(Collectors.joining(", "));
        Rows rows = new Rows();
        long count = 0;
        try (var statement = database.prepare(
                        statement("SELECT " + cells + " FROM ", limit()),
                        query.parameters().values());
                DuckDBChunkedResult result = statement.query()) {
            while (count <= maxRows && ChronikDriverGaps.nextChunk(result)) {
                DuckDBDataChunkReader chunk = result.chunk();
                List<DuckDBReadableVector> vectors = IntStream.range(0, columns.size())
                        .mapToObj(chunk::vector)
                        .toList();
                for (long row = 0; row < chunk.rowCount() && ++count <= maxRows; row++) {
                    if (rows.sizeBytes() >= PAGE_BYTES
                            && !sink.accept(new Part(columns, List.of(), rows.take(), false, false))) return;
                    addRow(vectors, row, rows);
                }
            }
        }
        sink.accept(new Part(columns, List.of(), rows.take(), true, count > maxRows));
    }

    private static boolean isNested(SqlColumn column) {
        return CellKind.of(column) == CellKind.JSON && !column.type().equals("JSON");
    }

    private static void addRow(List<DuckDBReadableVector> vectors, long row, Rows rows) {
        long room = (long) rows.sizeBytes() + MAX_ROW_BYTES;
        for (DuckDBReadableVector vector : vectors) {
            String cell = vector.isNull(row) ? null : vector.getString(row);
            boolean fits = cell == null || rows.sizeBytes() + cell.length() <= room;
            if (fits) rows.add(cell);
            if (!fits || rows.sizeBytes() > room)
                throw new QueryRejected(
                        SqlError.Kind.OUT_OF_MEMORY,
                        "a row of the result is larger than " + (MAX_ROW_BYTES >> 20) + " MiB; select less in one row");
        }
    }

    /// Parquet's footer comes last, so the file is complete before its first part is sent.
    void readParquet(Path directory) throws SQLException, IOException {
        List<SqlColumn> columns = columns();
        Path file = Files.createDirectories(directory).resolve(PARQUET_FILE);
        boolean isTruncated = copy(
                        statement("COPY (SELECT * FROM ", limit() + ")"),
                        query.parameters().values(),
                        file)
                > maxRows;
        if (isTruncated) {
            String longer = SqlNames.literal(file.toString());
            file = directory.resolve("cut.parquet");
            copy("COPY (FROM read_parquet(" + longer + ") LIMIT " + maxRows + ")", List.of(), file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            for (boolean isLast = false; !isLast; ) {
                byte[] data = in.readNBytes(PAGE_BYTES);
                isLast = data.length < PAGE_BYTES;
                if (!sink.accept(new Part(columns, List.of(), data, isLast, isLast && isTruncated))) return;
            }
        }
    }

    private long copy(String sql, List<Optional<String>> arguments, Path file) throws SQLException {
        String options = " (FORMAT parquet, COMPRESSION zstd, ROW_GROUP_SIZE 32768, USE_TMP_FILE false)";
        try (var statement = database.prepare(sql + " TO " + SqlNames.literal(file.toString()) + options, arguments)) {
            return statement.executeLargeUpdate();
        }
    }
}
