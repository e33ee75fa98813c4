package io.chronik.iceberg.state;

import io.chronik.admin.schema.LaterVersions;
import io.chronik.iceberg.columns.Columns;
import java.util.Optional;
import java.util.Set;

/// Work in progress: each data file gets a converted copy, and one commit then puts all copies in their place.
///
/// @param target empty if the table already has the columns, and only older rows lack values in them
/// @param lastSequence without a target, later files need no copy
/// @param index the key of the object that lists the copies so far
public record TableConversion(
        Optional<Target> target, long lastSequence, Optional<String> index, long doneBytes, long totalBytes) {
    /// @param changesValues false if only their types change
    /// @param movesValues whether some go to another column
    public record Target(Columns columns, Set<LaterVersions.Basis> bases, boolean changesValues, boolean movesValues) {}

    public static TableConversion to(Optional<Target> target) {
        return new TableConversion(target, Long.MAX_VALUE, Optional.empty(), 0, 0);
    }

    /// Call it before files are appended.
    public TableConversion upTo(long sequence) {
        return new TableConversion(target, Math.min(lastSequence, sequence), index, doneBytes, totalBytes);
    }
}
