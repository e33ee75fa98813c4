package io.chronik.sql.table;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// A topic as one query sees it. The first call that needs them fixes the end offsets, and reads a sample for the first
/// columns, which [TopicTables] widens. So every method can block, and throw a `Failure` that names a partition.
///
/// The SQL texts are SELECT statements without parentheses, for the connection of the [TopicTables].
public interface TopicTable {
    ScannedTopic topic();

    /// [TableColumn#FIXED], then the typed columns.
    List<TableColumn> columns();

    /// The name of each of the [#columns], by that of its field. A fixed column wins over a field of the same name.
    Map<String, String> columnsByField();

    /// After [#columns] has failed, takes the columns from these partitions alone. A later select that needs another
    /// partition still fails if that is unavailable.
    void sampleOnly(List<Integer> partitions);

    /// Selects the records.
    ///
    /// @param isMentioned whether the query may use the column with this name. The fixed columns `_partition` and
    ///     `_offset` are always included. Use `_ -> true` if the query has a star or is otherwise in doubt.
    String select(ScanBounds bounds, Predicate<String> isMentioned);

    /// Like [#select], but only the last record of each key, unless that is a delete. Pass the query's bounds: only
    /// those that cannot change which record is the last are used.
    String selectLatest(ScanBounds bounds, Predicate<String> isMentioned);

    /// Selects one range from the log, for a copy: all [#columns], then [TableColumn#TOMBSTONE].
    String selectForCopy(PartitionRange range);

    /// What the scans of this table could not decode so far.
    DecodingCounts counts();

    /// The facts from the scans so far.
    ColumnFacts facts();
}
