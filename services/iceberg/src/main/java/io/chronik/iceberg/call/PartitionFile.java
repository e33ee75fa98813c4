package io.chronik.iceberg.call;

import io.chronik.iceberg.columns.PartitionTerm;
import java.util.List;
import java.util.Optional;

/// A data file whose rows are all in one partition of the table.
///
/// @param values empty for a file that is not partitioned
public record PartitionFile(NewFile file, List<Value> values) {
    /// @param text empty for NULL. A date or a time is a count of its units since 1970.
    public record Value(PartitionTerm term, Optional<String> text) {}

    public List<PartitionTerm> terms() {
        return values.stream().map(Value::term).toList();
    }
}
