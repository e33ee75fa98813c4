package io.chronik.iceberg.files;

import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.columns.Field;
import io.chronik.protocol.Failure;
import io.chronik.sql.protocol.QueryLimits;
import io.chronik.sql.syntax.SqlNames;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;
import org.duckdb.DuckDBFunctions;
import org.duckdb.DuckDBTableFunctionBuilder;
import org.jspecify.annotations.Nullable;

/// A DuckDB database in memory. It may use all the memory of the process, so jobs take turns to have one. A thread may
/// open a second one for a small query. Not thread-safe.
final class Database implements AutoCloseable {
    private static final ReentrantLock TURN = new ReentrantLock(true);

    private static final long ROW_GROUP_VALUES = 2_000_000;

    /// The limit on bytes ends a group at about this size, and DuckDB sizes its dictionaries by it.
    private static final long ROW_GROUP_ROWS = 40_960;

    /// What a thread needs for the vectors of one field, and for its row group.
    private static final long FIELD_BYTES = 192 << 10;

    private static final long THREAD_BYTES = 80 << 20;

    /// A Parquet file on the local disk.
    record LocalFile(Path path, long records, Map<Integer, NewFile.ColumnStats> columns) {}

    private final DuckDBConnection connection;
    private final QueryLimits limits;
    private @Nullable RowFunction registered;

    Database(QueryLimits limits, Path spill) {
        this.limits = limits;
        Properties options = new Properties();
        options.setProperty("threads", Integer.toString(limits.threads()));
        options.setProperty("memory_limit", limits.memoryBytes() + "B");
        options.setProperty("temp_directory", limits.spillBytes() == 0 ? "" : spill.toString());
        options.setProperty("max_temp_directory_size", limits.spillBytes() + "B");
        options.setProperty(DuckDBDriver.JDBC_STREAM_RESULTS, "true");
        for (String off : List.of(
                "autoinstall_known_extensions",
                "autoload_known_extensions",
                "preserve_insertion_order",
                "enable_external_file_cache")) options.setProperty(off, "false");
        try {
            connection = (DuckDBConnection) new DuckDBDriver().connect("jdbc:duckdb:", options);
        } catch (SQLException e) {
            throw failure(e);
        }
        execute("SET TimeZone = 'UTC'; SET Calendar = 'gregorian'");
        TURN.lock();
    }

    void execute(String sql) {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /// Returns false if DuckDB lacks the memory or the temporary space. The database stays usable.
    boolean executeIfItFits(String sql) {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            return true;
        } catch (SQLException e) {
            if (isOutOfMemory(e)) return false;
            throw failure(e);
        }
    }

    interface ResultReader<T> {
        T read(ResultSet result) throws SQLException;
    }

    <T> T query(String sql, ResultReader<T> reader) {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            return reader.read(result);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    LocalFile write(RowFunction rows, List<Field> fields, Path path) {
        try (DuckDBTableFunctionBuilder builder = DuckDBFunctions.tableFunction()) {
            if (!rows.equals(registered))
                builder.withName(RowFunction.NAME).withFunction(rows).register(connection);
            registered = rows;
            return write(rows.select(), fields, path);
        } catch (SQLException | Failure e) {
            throw rows.failure().orElseGet(() -> failure(e));
        }
    }

    /// @param select has the `fields` under their names in the table
    LocalFile write(String select, List<Field> fields, Path path) {

        long fieldCount = fields.stream().flatMap(Field::all).count();
        execute("SET threads = "
                + Math.clamp(limits.memoryBytes() / (THREAD_BYTES + fieldCount * FIELD_BYTES), 1, limits.threads()));
        long rowGroup = Math.clamp(ROW_GROUP_VALUES / fieldCount, 2_048, ROW_GROUP_ROWS);
        String copy = "COPY (" + select + ") TO " + SqlNames.literal(path.toString())
                + " (FORMAT parquet, COMPRESSION zstd, COMPRESSION_LEVEL 1, PARQUET_VERSION 'V1', USE_TMP_FILE false,"
                + " ROW_GROUP_SIZE_BYTES '16MB', ROW_GROUP_SIZE " + rowGroup + ", FIELD_IDS {"
                + ids(fields) + "})";
        try (var _ = new Writeback(path)) {
            execute(copy);
        }
        ParquetFooter footer = ParquetFooter.read(path);
        footer.complete();
        return new LocalFile(path, footer.records(), new FileStatistics(this, path).of(fields, footer));
    }

    /// Writes position deletes. Afterwards, it cannot write data files.
    ///
    /// @param positions selects `pos`
    LocalFile writeDeletes(String dataUrl, String positions, Path path) {
        execute("SET preserve_insertion_order = true; COPY (SELECT " + SqlNames.literal(dataUrl)
                + " AS file_path, pos FROM (" + positions + ") ORDER BY pos) TO "
                + SqlNames.literal(path.toString())
                + " (FORMAT parquet, COMPRESSION zstd, PARQUET_VERSION 'V1',"
                + " FIELD_IDS {file_path: 2147483546, pos: 2147483545})");
        ParquetFooter footer = ParquetFooter.read(path);
        footer.complete();
        return new LocalFile(path, footer.records(), Map.of());
    }

    private static String ids(List<Field> fields) {
        return fields.stream()
                .map(field -> SqlNames.literal(field.label()) + ": " + ids(field))
                .collect(Collectors.joining(", "));
    }

    private static String ids(Field field) {
        if (field.children().isEmpty()) return Integer.toString(field.id());
        String key = field.type().equals(Field.MAP) ? "'key': " + (field.id() + 1) + ", " : "";
        return "{" + Field.ID_NAME + ": " + field.id() + ", " + key + ids(field.children()) + "}";
    }

    private static boolean isOutOfMemory(Exception cause) {
        return String.valueOf(cause.getMessage()).contains("Out of Memory");
    }

    static Failure failure(Exception cause) {
        if (cause instanceof Failure known) return known;
        String message = String.valueOf(cause.getMessage());
        return new Failure(
                isOutOfMemory(cause)
                        ? "DuckDB needs more memory or temporary space; free disk space, or raise"
                                + " chronik.sql.memory.bytes or chronik.sql.spill.bytes"
                        : message.lines().findFirst().orElse(""),
                cause);
    }

    @Override
    public void close() {
        try {
            connection.close();
            // The driver keeps a list of all functions that were ever registered.
            DuckDBDriver.clearFunctionsRegistry();
        } catch (SQLException e) {
            throw failure(e);
        } finally {
            TURN.unlock();
        }
    }
}
