package io.chronik.sql.table;

import java.util.function.IntPredicate;

/// The records that one use of a topic needs. A scan may return more, so the query must keep its conditions.
///
/// @param timestamps in milliseconds since the epoch
public record ScanBounds(IntPredicate partitions, Interval offsets, Interval timestamps) {
    public static final ScanBounds ALL = new ScanBounds(_ -> true, Interval.ALL, Interval.ALL);

    /// Both ends are inclusive.
    public record Interval(long first, long last) {
        public static final Interval ALL = new Interval(Long.MIN_VALUE, Long.MAX_VALUE);

        public boolean isEmpty() {
            return first > last;
        }
    }
}
