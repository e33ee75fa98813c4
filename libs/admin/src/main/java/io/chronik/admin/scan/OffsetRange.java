package io.chronik.admin.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The offsets [start, end) of a partition.
public record OffsetRange(int partition, long start, long end) {
    /// How many offsets the ranges have together.
    public static long count(List<OffsetRange> ranges) {
        return ranges.stream().mapToLong(range -> range.end - range.start).sum();
    }

    /// The parts of `ranges` that are in none of the `holes`, without empty ones.
    public static List<OffsetRange> without(List<OffsetRange> ranges, List<OffsetRange> holes) {
        Map<Integer, List<OffsetRange>> byPartition = holes.stream()
                .sorted(Comparator.comparingLong(OffsetRange::start))
                .collect(Collectors.groupingBy(OffsetRange::partition));
        List<OffsetRange> left = new ArrayList<>();
        for (OffsetRange range : ranges) {
            OffsetRange rest = range;
            for (OffsetRange hole : byPartition.getOrDefault(range.partition(), List.of())) {
                left.add(rest.before(hole.start()));
                rest = rest.from(hole.end());
            }
            left.add(rest);
        }
        left.removeIf(OffsetRange::isEmpty);
        return left;
    }

    public boolean isEmpty() {
        return start >= end;
    }

    /// The part at and after `offset`.
    public OffsetRange from(long offset) {
        return new OffsetRange(partition, Math.max(start, Math.min(offset, end)), end);
    }

    /// The part before `offset`.
    public OffsetRange before(long offset) {
        return new OffsetRange(partition, start, Math.min(end, Math.max(offset, start)));
    }
}
