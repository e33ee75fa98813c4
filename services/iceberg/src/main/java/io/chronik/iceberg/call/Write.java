package io.chronik.iceberg.call;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.PartitionTerm;
import io.chronik.iceberg.state.Position;
import io.chronik.iceberg.state.TableKeys;
import java.util.List;
import java.util.Optional;

/// Asks for one file with the beginnings of some ranges.
///
/// @param needsKeys whether records without a key are left out
/// @param options empty before metadata version 9, because an earlier release would reject them
public record Write(
        TableKeys keys,
        ScannedTopic topic,
        List<Part> parts,
        Columns columns,
        boolean needsKeys,
        Optional<Options> options) {
    public record Options(boolean keepsRaw, List<PartitionTerm> partitioning) {}

    /// @param last a record that the log must still have, unless it `isCompacted`
    public record Part(PartitionRange range, Optional<Position.Fingerprint> last, boolean isCompacted) {}

    public Write with(List<Part> others) {
        return new Write(keys, topic, others, columns, needsKeys, options);
    }
}
