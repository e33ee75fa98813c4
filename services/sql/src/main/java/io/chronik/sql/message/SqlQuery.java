package io.chronik.sql.message;

import java.util.List;
import java.util.Optional;

/// One statement to run.
///
/// @param parameters the values of `$1`, `$2` and so on
/// @param maxRows the result is cut after this many rows
/// @param timeoutMs a shorter timeout than the node's
/// @param timeZone the zone in which times are shown and dates begin; UTC if empty
public record SqlQuery(
        String text,
        List<Argument> parameters,
        Output output,
        Optional<Long> maxRows,
        Optional<Long> timeoutMs,
        Optional<String> timeZone) {
    public enum Output {
        /// Pages hold [Rows].
        ROWS,
        /// Like [#ROWS], with the columns that [#COLUMNS] gives, also if a LIMIT ends the query early.
        DESCRIBED_ROWS,
        /// Pages hold consecutive parts of a Parquet file.
        PARQUET,
        /// The query is checked but not run. One page has the columns and the types of the parameters.
        COLUMNS
    }

    /// @param type a DuckDB type; if empty, the value is converted like a string literal
    /// @param text empty for NULL
    public record Argument(Optional<String> type, Optional<String> text) {}

    public static SqlQuery of(String text) {
        return new SqlQuery(text, List.of(), Output.ROWS, Optional.empty(), Optional.empty(), Optional.empty());
    }
}
