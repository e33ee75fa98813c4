package io.chronik.sql.copies.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.disk.Checksums;
import io.chronik.sql.copies.disk.FileContents;
import io.chronik.sql.copies.disk.ParquetSql;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.ColumnFacts;
import io.chronik.sql.table.TableColumn;
import io.chronik.sql.table.TopicTable;
import io.chronik.sql.table.TopicTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;

/// Writes files one at a time, each with a database of its own and one thread. The records pass through the same scan
/// as those of a query, so a file has the values that a query would get.
public final class ParquetWriter {
    /// Bounds the writer's memory, whatever the size of the records.
    private static final long ROW_GROUP_BYTES = 32 << 20;

    private static final long MAX_ROW_GROUP_RECORDS = 122_880;

    private final MeteredSource source;

    public ParquetWriter(TopicSource source, long bytesPerSecond) {
        this.source = new MeteredSource(source, bytesPerSecond);
    }

    /// See [CopyCall].
    ///
    /// @throws Failure if the records cannot be read, or the file cannot be written
    public WrittenFile write(ScannedTopic topic, PartitionRange range, long maxBytes, Path path) {
        try (DuckDBConnection connection = open()) {
            TopicTables tables = new TopicTables(connection, source);
            TopicTable table = tables.open(topic.name())
                    .filter(found -> found.topic().id().equals(topic.id()))
                    .orElseThrow(() -> new Failure("the topic has been deleted"));
            // Before any widening, which depends on the range and would make the topic's layout seem to change.
            long layout = layoutOf(table.columns(), table.facts());
            long rowGroup = rowGroupRecords(topic, range);
            long records;
            long end;
            do {
                String sql = copy(table, range, path, rowGroup);
                source.limit(range, maxBytes);
                try (Statement statement = connection.createStatement()) {
                    records = statement.executeLargeUpdate(sql);
                    end = source.endOffset();
                } catch (SQLException e) {
                    throw tables.failure().orElseGet(() -> failure(e));
                } finally {
                    source.endLimit();
                }
            } while (tables.widenColumns());
            FileContents contents = new FileContents(columnsOf(table), table.counts(), table.facts());
            return new WrittenFile(
                    end, layout, records, source.limitedBytes(), Files.size(path), Checksums.crc32c(path), contents);
        } catch (SQLException | IOException e) {
            throw failure(e);
        }
    }

    private static DuckDBConnection open() throws SQLException {
        Properties options = new Properties();
        options.setProperty("threads", "1");
        options.setProperty("autoinstall_known_extensions", "false");
        options.setProperty("autoload_known_extensions", "false");
        options.setProperty("temp_directory", "");
        return (DuckDBConnection) new DuckDBDriver().connect("jdbc:duckdb:", options);
    }

    /// DuckDB can limit a row group's bytes only if it may reorder the rows, so this estimates from the first records.
    private long rowGroupRecords(ScannedTopic topic, PartitionRange range) {
        if (range.isEmpty()) return MAX_ROW_GROUP_RECORDS;
        CommittedRecords first = source.read(topic, range, 64 << 10);
        long records = 0;
        long bytes = 1;
        for (; first.next(); records++) bytes += Math.max(0, first.keyLength()) + 2L * Math.max(0, first.valueLength());
        return records == 0
                ? MAX_ROW_GROUP_RECORDS
                : Math.clamp(ROW_GROUP_BYTES * records / bytes, 1, MAX_ROW_GROUP_RECORDS);
    }

    private static String copy(TopicTable table, PartitionRange range, Path path, long rowGroupRecords) {
        String columns = columnsOf(table).stream()
                .map(column -> ParquetSql.cast(column, column.type(), ParquetSql.storedType(column.type())))
                .collect(Collectors.joining(", "));
        return "COPY (SELECT " + columns + " FROM (" + table.selectForCopy(range) + ")) TO "
                + SqlNames.literal(path.toString())
                + " (FORMAT parquet, COMPRESSION zstd, COMPRESSION_LEVEL 1, PARQUET_VERSION 'V1', USE_TMP_FILE false,"
                + " ROW_GROUP_SIZE " + rowGroupRecords + ")";
    }

    private static List<TableColumn> columnsOf(TopicTable table) {
        return Stream.concat(table.columns().stream(), Stream.of(TableColumn.TOMBSTONE))
                .toList();
    }

    /// Ignores the order of the columns, because readers find them by name.
    private static long layoutOf(List<TableColumn> columns, ColumnFacts facts) {
        String text = columns.stream().map(TableColumn::toString).sorted().collect(Collectors.joining("\n"))
                + facts.bases()
                + facts.marksDeletes().orElse(false)
                + facts.schemas().map(ColumnFacts.Schemas::subjects).orElse("");
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).getMostSignificantBits();
    }

    private static Failure failure(Exception cause) {
        return new Failure(
                String.valueOf(cause.getMessage()).lines().findFirst().orElse(""), cause);
    }
}
