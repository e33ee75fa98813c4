package io.chronik.admin.load;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the user says about a CSV file.
///
/// @param delimiter null to detect it
/// @param decimalMark null to detect it
/// @param headerLine the lines before it are skipped; 0 for the first row, which must then look like a header
/// @param columns the names of the columns. The file has no header then, unless `headerLine` is set.
/// @param textColumns columns whose cells stay text
/// @param nulls texts that stand for an empty cell
/// @param keepsEmptyRows whether a row without values is a record
public record CsvSettings(
        @Nullable Character delimiter,
        @Nullable DecimalMark decimalMark,
        long headerLine,
        List<String> columns,
        List<String> textColumns,
        List<String> nulls,
        @Nullable String keyColumn,
        boolean keepsEmptyRows) {}
