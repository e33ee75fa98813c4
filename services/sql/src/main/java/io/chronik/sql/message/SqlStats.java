package io.chronik.sql.message;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/// What a query has read so far.
///
/// @param offsetsPlanned the offsets that its scans cover after pruning; with `offsetsDone`, this gives the progress
/// @param bytesRead from the log, including what was read to find the columns
/// @param parquetRecords the part of `recordsRead` that came from Parquet copies, or from an Iceberg table's files
public record SqlStats(
        long elapsedMs,
        long offsetsPlanned,
        long offsetsDone,
        long recordsRead,
        long bytesRead,
        long parquetRecords,
        List<Topic> topics) {
    public static final SqlStats NONE = new SqlStats(0, 0, 0, 0, 0, 0, List.of());

    public SqlStats plus(List<Topic> more) {
        List<Topic> all =
                Stream.concat(topics.stream(), more.stream()).distinct().toList();
        return new SqlStats(elapsedMs, offsetsPlanned, offsetsDone, recordsRead, bytesRead, parquetRecords, all);
    }

    /// @param endOffsets the fixed end of each partition that the query reads
    /// @param undecodableRecords records whose value is neither JSON nor valid for its schema; their typed columns
    ///     are NULL
    /// @param mismatchedValues values that do not fit the type of their column, and are NULL
    /// @param notes for the user, such as the position and reason of the first undecodable record
    /// @param unreadableRecords if there are any: those of the undecodable records that name a schema, in a query
    ///     that reads typed columns
    public record Topic(
            String name,
            SortedMap<Integer, Long> endOffsets,
            long undecodableRecords,
            long mismatchedValues,
            List<String> notes,
            Optional<Long> unreadableRecords) {
        /// Whether the result has NULL in the place of values that the records have.
        public boolean lacksValues() {
            return mismatchedValues > 0 || unreadableRecords.isPresent();
        }
    }
}
