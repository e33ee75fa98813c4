package io.chronik.admin.record;

import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;

/// Finds one page of matching records in several partitions. Records keep their order within a partition, and
/// partitions are merged by timestamp. The only state between pages is a position per partition, so a long search
/// is a series of short ones.
public final class Search {
    /// A step holds about this much at most, unless its [Budget] allows large data.
    public static final int SMALL_BYTES = 2 << 20;

    private Search() {}

    /// @param backwards whether to return the newest records first
    /// @param limit the maximum number of records on a page
    /// @param shownBytes how many bytes of each key and value to return
    public record Query(Filter filter, boolean backwards, int limit, int shownBytes, Decoding decoding) {
        /// A query for the stored bytes.
        public Query(Filter filter, boolean backwards, int limit, int shownBytes) {
            this(filter, backwards, limit, shownBytes, Decoding.NONE);
        }
    }

    /// Offsets `[from, end)` of a partition.
    public record OffsetRange(PartitionSource log, long from, long end) {}

    /// Controls how long a search runs, and lets it give way to others. `heldBytes` is the heap that the search keeps
    /// occupied while a method blocks.
    @FunctionalInterface
    public interface Budget {
        /// Called between two steps. False ends the page.
        boolean allowsStep(long scannedBytes, long heldBytes);

        /// Called frequently within a step. False cuts the step short; it still advances by at least one offset.
        default boolean onProgress(long heldBytes) {
            return true;
        }

        /// Whether the search may now hold more than [#SMALL_BYTES]. Does not block.
        default boolean allowsLargeData() {
            return true;
        }

        /// Blocks until [#allowsLargeData] is true. The search has dropped the large data in the meantime.
        default void awaitLargeData(long heldBytes) {}
    }

    /// @param positions by partition, the `from` of the next page, or its `end` for a backward search
    /// @param tooLarge the number of records skipped because they decompress to too many bytes
    public record Page(
            List<FoundRecord> records,
            Map<Integer, Long> positions,
            long offsetsLeft,
            long scannedRecords,
            long scannedBytes,
            int tooLarge,
            Optional<FilterHint> hint) {}

    /// Returns when the page is full, no offsets are left, or the budget is used up. Every partition takes at least
    /// one step, so a search makes progress with any budget.
    public static Page page(List<OffsetRange> ranges, Query query, Budget budget) {
        ScanStats stats = new ScanStats();
        FilterMatcher matcher = new FilterMatcher(query.filter);
        int share = Math.ceilDiv(query.limit, Math.max(1, ranges.size()));
        List<PartitionScan> scans = ranges.stream()
                .map(range -> new PartitionScan(range, query, share, new PartitionScan.Shared(stats, matcher, budget)))
                .toList();
        Comparator<PartitionScan> byTime =
                Comparator.comparingLong(PartitionScan::timeMs).thenComparingInt(PartitionScan::partition);
        PriorityQueue<PartitionScan> open = new PriorityQueue<>(query.backwards ? byTime.reversed() : byTime);
        for (PartitionScan scan : scans) {
            if (scan.offsetsLeft() > 0) scan.step();
            if (scan.offsetsLeft() > 0) open.add(scan);
        }
        List<FoundRecord> records = new ArrayList<>();
        while (!open.isEmpty() && records.size() < query.limit) {
            PartitionScan first = open.remove();
            FoundRecord match = first.take();
            if (match != null) records.add(match);
            else if (budget.allowsStep(stats.bytes, stats.matchBytes)) first.step();
            else break;
            if (first.offsetsLeft() > 0) open.add(first);
        }
        Map<Integer, Long> positions = new TreeMap<>();
        scans.forEach(scan -> positions.put(scan.partition(), scan.position()));
        return new Page(
                records,
                positions,
                scans.stream().mapToLong(PartitionScan::offsetsLeft).sum(),
                stats.records,
                stats.bytes,
                stats.tooLarge,
                matcher.hint());
    }

    /// The record at `offset`, or the next one that can be found within the budget.
    public static Optional<FoundRecord> first(PartitionSource log, long offset, int shownBytes, Budget budget) {
        return first(log, offset, shownBytes, budget, Decoding.NONE);
    }

    public static Optional<FoundRecord> first(
            PartitionSource log, long offset, int shownBytes, Budget budget, Decoding decoding) {
        Page page = page(
                List.of(new OffsetRange(log, offset, Long.MAX_VALUE)),
                new Query(Filter.ALL, false, 1, shownBytes, decoding),
                budget);
        if (page.tooLarge > 0)
            throw new Failure("the record at offset " + offset + " decompresses to more than "
                    + (BatchDecoder.MAX_RECORD_BYTES >> 20) + " MiB; read it with `chronik consume`");
        return page.records.stream().findFirst();
    }
}
