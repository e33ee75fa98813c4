package io.chronik.iceberg.files;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.state.Position;
import io.chronik.sql.copies.query.IcebergFiles;
import io.chronik.sql.table.IcebergUse;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds whether a table's rows can stand in for the records of the log.
public record RowInspection(Workspace workspace) {
    /// The [ValueFormat]s whose schema a query can look up by its id, or that have none.
    private static final String KNOWN_FORMAT = "json|[a-z]+(:[0-9]+)+";

    public ChildCall.FileInspected ofFile(Path file) {
        String groups = "SELECT _kafka_partition p, _format f, _error IS NULL AND (_format IS NULL OR _format ~ '"
                + KNOWN_FORMAT + "') exact,"
                + " min(_offset) low, max(_offset) + 1 high, count(*) n FROM " + ParquetText.files(List.of(file), "")
                + " GROUP BY _kafka_partition, _format, _error IS NULL";
        try (Database database = workspace.openDatabase()) {
            return database.query(
                    "SELECT p, min(low), max(high), sum(n)::BIGINT, min(low) FILTER (NOT exact), max(high) FILTER (NOT exact),"
                            + " coalesce(string_agg(f) FILTER (exact), '') FROM (" + groups + ") GROUP BY p",
                    RowInspection::read);
        }
    }

    private static ChildCall.FileInspected read(ResultSet rows) throws SQLException {
        List<IcebergFiles.CoveredRange> spans = new ArrayList<>();
        List<PartitionRange> inexact = new ArrayList<>();
        Set<IcebergUse.WriterSchema> schemas = new HashSet<>();
        while (rows.next()) {
            int partition = rows.getInt(1);
            spans.add(new IcebergFiles.CoveredRange(
                    new PartitionRange(partition, rows.getLong(2), rows.getLong(3)), rows.getLong(4)));
            if (rows.getObject(5) != null) inexact.add(new PartitionRange(partition, rows.getLong(5), rows.getLong(6)));
            for (String format : rows.getString(7).split(",", -1)) {
                List<Integer> numbers = Stream.of(format.split(":", -1))
                        .skip(1)
                        .map(Integer::valueOf)
                        .toList();
                if (!numbers.isEmpty())
                    schemas.add(new IcebergUse.WriterSchema(numbers.getFirst(), numbers.subList(1, numbers.size())));
            }
        }
        return new ChildCall.FileInspected(spans, inexact, schemas);
    }

    /// Whether the last record that the table has read is in this range of the log. A log from a disk's snapshot can
    /// repeat offsets and epochs with other records.
    public boolean hasLast(ScannedTopic topic, PartitionRange range, Position position) {
        return position.last()
                .filter(last -> last.offset() >= range.start())
                .filter(last -> {
                    CommittedRecords cursor = workspace.source().read(topic, range.from(last.offset()), 1);
                    return cursor.next() && LogBatches.fingerprintOf(cursor).equals(last);
                })
                .isPresent();
    }
}
