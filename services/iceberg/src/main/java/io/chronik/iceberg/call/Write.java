package io.chronik.iceberg.call;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.SourceTopic;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.state.Position;
import io.chronik.iceberg.state.TableKeys;
import java.util.List;
import java.util.Optional;

/// Asks for one file with the beginnings of some ranges.
///
/// @param needsKeys whether records without a key are left out
public record Write(TableKeys keys, SourceTopic topic, List<Part> parts, Columns columns, boolean needsKeys) {
    /// @param last a record that the log must still have, unless it `isCompacted`
    public record Part(OffsetRange range, Optional<Position.Fingerprint> last, boolean isCompacted) {}
}
