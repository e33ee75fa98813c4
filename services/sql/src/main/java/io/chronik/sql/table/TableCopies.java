package io.chronik.sql.table;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.api.history.LogFacts;
import java.util.List;
import java.util.function.Predicate;

/// Copies of offset ranges that a query can read instead of the log.
public interface TableCopies {
    TableCopies NONE = (_, _, _) -> List.of();

    /// Called for each use of a topic, before the query runs. The log supplies the offsets that no result covers.
    ///
    /// @param ranges the offsets that the query needs; a partition can have several ranges
    List<Replacement> replace(ScannedTopic topic, List<PartitionRange> ranges, Use use);

    /// Like [#replace], with the files of the topic's Iceberg table.
    default List<Replacement> replaceFromIceberg(ScannedTopic topic, List<PartitionRange> ranges, IcebergUse use) {
        return List.of();
    }

    /// What tells whether earlier findings are still true. It lacks the partitions whose leaders do not respond.
    default List<LogFacts> logs(ScannedTopic topic, List<Integer> partitions) {
        return List.of();
    }

    /// @param columns what the query may need; never empty. It can include [TableColumn#TOMBSTONE].
    /// @param isMentioned whether the query would use a column of this name, if the table had it
    /// @param hasFields see [ColumnFacts]
    /// @param isCurrent whether the records of a copy with these facts read the same for this query
    record Use(
            List<TableColumn> columns,
            Predicate<String> isMentioned,
            boolean hasFields,
            Predicate<ColumnFacts> isCurrent) {}

    /// @param sql a SELECT that returns the requested columns, in their order and with their types, for exactly the
    ///     records in `parts`
    /// @param parts within the requested ranges. They overlap neither each other nor those of another replacement.
    record Replacement(String sql, List<Part> parts) {}

    /// @param counts for the records in `range`. They are reported once, however often a query reads that range.
    /// @param beyondDoubleColumns see [ColumnFacts]
    record Part(PartitionRange range, long records, DecodingCounts counts, List<String> beyondDoubleColumns) {}
}
