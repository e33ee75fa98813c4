package io.chronik.sql.message;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The next part of a query's result. A page may have no data, and then only reports progress.
///
/// @param columns in every page from the one on in which they are known, which is before or with the first data
/// @param parameterTypes for [SqlQuery.Output#COLUMNS]; `UNKNOWN` where the query does not tell
/// @param data [Rows], or a part of a Parquet file; about 1 MiB at most, unless one row is larger
/// @param isTruncated whether the result had more than [SqlQuery#maxRows]
/// @param error only in the last page. Data of earlier pages is then not a complete result.
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record SqlPage(
        List<SqlColumn> columns,
        List<String> parameterTypes,
        byte[] data,
        SqlStats stats,
        boolean isLast,
        boolean isTruncated,
        Optional<SqlError> error) {
    public static SqlPage failed(SqlError error, SqlStats stats) {
        return new SqlPage(List.of(), List.of(), new byte[0], stats, true, false, Optional.of(error));
    }

    public List<List<@Nullable String>> rows() {
        return rowStream().toList();
    }

    /// Holds only one decoded row at a time.
    public Stream<List<@Nullable String>> rowStream() {
        return Rows.decode(data, columns.size());
    }
}
