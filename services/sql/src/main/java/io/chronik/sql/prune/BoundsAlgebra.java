package io.chronik.sql.prune;

import io.chronik.sql.table.ScanBounds;
import java.util.List;

/// Intersections and unions of [ScanBounds]. A union is the smallest box around both.
final class BoundsAlgebra {
    private BoundsAlgebra() {}

    /// @param all not empty
    static ScanBounds any(List<ScanBounds> all) {
        if (all.size() == 1) return all.getFirst();
        return new ScanBounds(
                partition -> all.stream().anyMatch(each -> each.partitions().test(partition)),
                all.stream()
                        .map(ScanBounds::offsets)
                        .reduce(BoundsAlgebra::around)
                        .orElseThrow(),
                all.stream()
                        .map(ScanBounds::timestamps)
                        .reduce(BoundsAlgebra::around)
                        .orElseThrow());
    }

    static ScanBounds every(List<ScanBounds> all) {
        return new ScanBounds(
                partition -> all.stream().allMatch(each -> each.partitions().test(partition)),
                all.stream().map(ScanBounds::offsets).reduce(ScanBounds.Interval.ALL, BoundsAlgebra::both),
                all.stream().map(ScanBounds::timestamps).reduce(ScanBounds.Interval.ALL, BoundsAlgebra::both));
    }

    static ScanBounds on(ColumnLineage.Axis axis, ScanBounds.Interval values) {
        ScanBounds.Interval all = ScanBounds.Interval.ALL;
        return switch (axis) {
            case PARTITION -> new ScanBounds(each -> each >= values.first() && each <= values.last(), all, all);
            case OFFSET -> new ScanBounds(_ -> true, values, all);
            case TIMESTAMP -> new ScanBounds(_ -> true, all, values);
        };
    }

    private static ScanBounds.Interval both(ScanBounds.Interval a, ScanBounds.Interval b) {
        return new ScanBounds.Interval(Math.max(a.first(), b.first()), Math.min(a.last(), b.last()));
    }

    private static ScanBounds.Interval around(ScanBounds.Interval a, ScanBounds.Interval b) {
        if (a.isEmpty() || b.isEmpty()) return a.isEmpty() ? b : a;
        return new ScanBounds.Interval(Math.min(a.first(), b.first()), Math.max(a.last(), b.last()));
    }
}
