package io.chronik.admin.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The offsets [start, end) of a partition.
public record PartitionRange(int partition, long start, long end) {
    /// How many offsets the ranges have together.
    public static long count(List<PartitionRange> ranges) {
        return ranges.stream().mapToLong(range -> range.end - range.start).sum();
    }

    /// The parts of `ranges` that are in none of the `holes`, without empty ones.
    public static List<PartitionRange> without(List<PartitionRange> ranges, List<PartitionRange> holes) {
        Map<Integer, List<PartitionRange>> byPartition = holes.stream()
                .sorted(Comparator.comparingLong(PartitionRange::start))
                .collect(Collectors.groupingBy(PartitionRange::partition));
        List<PartitionRange> left = new ArrayList<>();
        for (PartitionRange range : ranges) {
            PartitionRange rest = range;
            for (PartitionRange hole : byPartition.getOrDefault(range.partition(), List.of())) {
                left.add(rest.before(hole.start()));
                rest = rest.from(hole.end());
            }
            left.add(rest);
        }
        left.removeIf(PartitionRange::isEmpty);
        return left;
    }

    public boolean isEmpty() {
        return start >= end;
    }

    /// The part at and after `offset`.
    public PartitionRange from(long offset) {
        return new PartitionRange(partition, Math.max(start, Math.min(offset, end)), end);
    }

    /// The part before `offset`.
    public PartitionRange before(long offset) {
        return new PartitionRange(partition, start, Math.min(end, Math.max(offset, start)));
    }
}
