package io.chronik.sql.table.scan;

import io.chronik.admin.scan.PartitionRange;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Counts one kind of problem in a topic, once for each record however often scans read it. Thread-safe.
public final class ProblemCounter {
    /// For each partition, the ends of disjoint ranges that have been counted, by their starts.
    private final Map<Integer, NavigableMap<Long, Long>> counted = new HashMap<>();

    private long count;
    private @Nullable Problem first;

    /// @param count how many values of the record have the problem
    public record Problem(int partition, long offset, int count, String reason) {}

    private static final Comparator<Problem> LOG_ORDER =
            Comparator.comparingInt(Problem::partition).thenComparingLong(Problem::offset);

    /// @param range has no uncounted problems other than these
    synchronized void add(PartitionRange range, List<Problem> problems) {
        NavigableMap<Long, Long> ranges = rangesOf(range.partition());
        for (Problem problem : problems) {
            Map.Entry<Long, Long> before = ranges.floorEntry(problem.offset());
            if (before == null || before.getValue() <= problem.offset()) count += problem.count();
            if (first == null || LOG_ORDER.compare(problem, first) < 0) first = problem;
        }
        cover(ranges, range);
    }

    /// Adds the count of a copy, and returns false if that range has been counted before.
    public synchronized boolean addTotal(PartitionRange range, long total) {
        NavigableMap<Long, Long> ranges = rangesOf(range.partition());
        Map.Entry<Long, Long> before = ranges.lowerEntry(range.end());
        if (total == 0 || (before != null && before.getValue() > range.start())) return false;
        count += total;
        cover(ranges, range);
        return true;
    }

    public synchronized long count() {
        return count;
    }

    /// The first problem among those that scans of the log have found.
    public synchronized Optional<Problem> first() {
        return Optional.ofNullable(first);
    }

    private NavigableMap<Long, Long> rangesOf(int partition) {
        return counted.computeIfAbsent(partition, _ -> new TreeMap<>());
    }

    private static void cover(NavigableMap<Long, Long> ranges, PartitionRange range) {
        long start = range.start();
        long end = range.end();
        for (var last = ranges.floorEntry(end);
                last != null && last.getValue() >= start;
                last = ranges.floorEntry(end)) {
            start = Math.min(start, last.getKey());
            end = Math.max(end, last.getValue());
            ranges.remove(last.getKey());
        }
        ranges.put(start, end);
    }
}
