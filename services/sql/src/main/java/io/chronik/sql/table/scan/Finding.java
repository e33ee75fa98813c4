package io.chronik.sql.table.scan;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.sql.table.columns.TopicShape;

/// The shape of records in a range of offsets. It is never changed.
///
/// @param isComplete whether it covers every record of the range, and not just some
public record Finding(PartitionRange range, boolean isComplete, TopicShape shape) {
    boolean isWithin(PartitionRange other) {
        return other.partition() == range.partition() && other.start() <= range.start() && range.end() <= other.end();
    }
}
